# undecided: shop does not return the results of copy to any client
orrery: 1
title: A store whose reads reach no client is not checked
run_for: 6s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { shop: { timeout: 500ms } } }
  shop: { kind: service, workers: 8, calls: { store: { timeout: 500ms }, copy: { timeout: 500ms } } }
  store: { kind: service, data: key-value, workers: 8 }
  copy: { kind: service, data: key-value, workers: 8 }
expect:
  - { invariants: all }
