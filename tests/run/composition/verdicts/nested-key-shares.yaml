orrery: 1
title: Keys that are divided twice are checked at each store
run_for: 6s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { shop: { timeout: 500ms }, store: { timeout: 500ms } } }
  shop: { kind: service, workers: 8, calling: by-key, calls: { a: { timeout: 500ms }, b: { timeout: 500ms }, c: { timeout: 500ms } } }
  store: { kind: service, data: key-value, workers: 8 }
  a: { kind: service, data: key-value, workers: 8 }
  b: { kind: service, data: key-value, workers: 8 }
  c: { kind: service, data: key-value, workers: 8 }
expect:
  - { invariants: all }
  - { invariants: linearizability }
