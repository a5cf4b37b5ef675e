orrery: 1
title: A store with writers outside the history is checked by versions
run_for: 6s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { store: { timeout: 500ms } } }
  other: { kind: client, arrivals: poisson rate=25/s, keys: uniform items=10, value: 7, calls: { shop: { timeout: 500ms } } }
  shop: { kind: service, workers: 8, calls: { store: { timeout: 400ms, operation: put } } }
  store: { kind: service, data: key-value, workers: 8 }
expect:
  - { invariants: all }
  - { invariants: no-lost-writes }
