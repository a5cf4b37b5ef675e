orrery: 1
title: Each call of a consumer counts for its own store only
run_for: 6s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=30/s, keys: uniform items=10 }
  news: { kind: broker, initial_delay: 100ms }
  worker: { kind: consumer, subscribes_to: news, start_from: earliest, calls: { store: { timeout: 500ms }, totals: { timeout: 500ms, operation: add }, mail: { timeout: 500ms } } }
  mail: { kind: service }
  store: { kind: service, data: key-value, workers: 8 }
  totals: { kind: service, data: key-value, workers: 8 }
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { store: { timeout: 500ms } } }
expect:
  - { invariants: all }
  - { invariants: linearizability }
