orrery: 1
title: Two calls for one request are two effects, not a duplicate
run_for: 4s
system:
  user: { kind: client, arrivals: poisson rate=30/s, keys: uniform items=10, mix: { add: 100% }, calls: { app: { timeout: 2s } } }
  app:
    kind: service
    workers: 16
    calls: { store: { times: 2, timeout: 100ms, balance: leader, retry: { max_attempts: 20, backoff: 10ms..50ms } } }
  store: { kind: raft, count: 3, deduplicate: true }
faults:
  - { at: 2s, kill: leader of store, for: 500ms }
expect:
  - { invariants: exactly-once }
  - { metric: success_rate, of: user, during: 3s..3800ms, at_least: 100% }
