orrery: 1
title: Followers serve stale local reads without any fault
run_for: 2s
system:
  server: { kind: raft, count: 3 }
  user: { kind: client, arrivals: poisson rate=100/s, keys: uniform items=1, mix: { get: 80%, put: 20% },
          calls: { server: { timeout: 100ms, balance: round-robin, retry: { max_attempts: 10, backoff: 10ms..50ms } } } }
variants:
  - { id: leader-local, set: { system.server.reads: leader-local } }
  - { id: local, set: { system.server.reads: local } }
expect:
  - { invariants: all }
  - { invariants: linearizability, is: violated, variant: local }
