orrery: 1
title: Store then service
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { shop: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  shop: { kind: service, workers: 8, service_time: 1ms, calls: { store: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } }, mail: { timeout: 400ms } } }
  store: { kind: raft, count: 3 }
  mail: { kind: service, workers: 8, service_time: 1ms }
expect:
  - { invariants: all }
  - { invariants: linearizability }
