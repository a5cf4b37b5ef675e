orrery: 1
title: A Raft store behind a proxy
run_for: 6s
system:
  app:
    kind: client
    arrivals: poisson rate=30/s
    keys: uniform items=3
    mix: { get: 50%, add: 50% }
    calls: { ambassador: { timeout: 200ms, retry: { max_attempts: 5, backoff: 10ms..100ms } } }
  ambassador: { kind: ambassador, calls: { store: { timeout: 100ms, balance: leader } } }
  store: { kind: raft, count: 3, deduplicate: true }
