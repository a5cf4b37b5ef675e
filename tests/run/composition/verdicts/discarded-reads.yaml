orrery: 1
title: The ledger checks the writes of a store whose reads reach no client
run_for: 6s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { shop: { timeout: 500ms } } }
  shop: { kind: service, workers: 8, calls: { store: { timeout: 500ms }, copy: { timeout: 500ms } } }
  store: { kind: service, data: key-value, workers: 8 }
  copy: { kind: service, data: key-value, workers: 8 }
expect:
  - { invariants: all }
  - { metric: data_kept, of: copy, at_least: 100 }
