orrery: 1
title: A lost disk is noticed behind joined paths
run_for: 6s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { left: { timeout: 500ms }, right: { timeout: 500ms } } }
  admin: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { store: { timeout: 500ms } } }
  left: { kind: service, workers: 8, calls: { store: { timeout: 500ms } } }
  right: { kind: service, workers: 8, calls: { store: { timeout: 500ms } } }
  store: { kind: service, data: key-value, workers: 8 }
faults:
  - { at: 2s, crash: store }
  - { at: 2100ms, restart: store, disk: lose }
expect:
  - { invariants: all }
  - { invariants: linearizability, is: violated }
