orrery: 1
title: Facade shared raft
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { facade: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  facade: { kind: facade, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  migration: { kind: migration, facades: facade, plan: 'shadow, 50%', guards: { good: 2, requests: 10, comparisons: 20 } }
  old: { kind: service, workers: 8, service_time: 1ms, calls: { store: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } } }
  new: { kind: service, workers: 8, service_time: 1ms, calls: { store: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } } }
  store: { kind: raft, count: 3 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 1s..12s, at_least: 99% }
  - { invariants: linearizability }
