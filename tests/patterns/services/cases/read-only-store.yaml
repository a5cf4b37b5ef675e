orrery: 1
title: A store that a service only reads leaves the verdict decided
run_for: 1s
system:
  user: { kind: client, arrivals: poisson rate=50/s, keys: uniform items=10, mix: { get: 50%, put: 50% }, calls: { shop: { timeout: 500ms } } }
  shop: { kind: service, workers: 8, calls: { prices: { timeout: 200ms, operation: get }, store: { timeout: 200ms } } }
  prices: { kind: service, data: key-value, workers: 8 }
  store: { kind: service, data: key-value, workers: 8 }
expect:
  - { invariants: all }
