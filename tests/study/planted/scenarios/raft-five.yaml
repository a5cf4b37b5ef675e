orrery: 1
title: Five Raft servers that exchange datagrams
run_for: 6s
system:
  client:
    kind: client
    count: 2
    arrivals: poisson rate=20/s
    keys: uniform items=3
    mix: { get: 50%, put: 50% }
    calls: { server: { timeout: 200ms, balance: leader, retry: { max_attempts: 5, backoff: 10ms..100ms } } }
  server: { kind: raft, count: 5, transport: datagram, deduplicate: true }
