orrery: 1
title: Twice raft
run_for: 12s
system:
  user-a: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { store-a: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } } }
  user-b: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { store-b: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } } }
  store-a: { kind: raft, count: 3 }
  store-b: { kind: raft, count: 3 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user-a, during: 1s..12s, at_least: 99% }
  - { metric: success_rate, of: user-b, during: 1s..12s, at_least: 99% }
