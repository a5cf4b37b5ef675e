orrery: 1
title: The broker is down between a write and its message
run_for: 8s
call_defaults: { timeout: 200ms }
system:
  user: { kind: client, arrivals: constant rate=20/s, mix: { order: 100% }, calls: { shop: { timeout: 1s } } }
  shop:
    kind: service
    workers: 16
    calls: { db: {}, bus: {} }
    handles:
      order: { steps: [{ call: db, operation: put }, { call: bus, operation: ordered, on_failure: ignore }] }
  db: { kind: database }
  bus: { kind: broker, initial_delay: 0ms }
  packer: { kind: consumer, start_from: earliest, calls: { depot: {} }, handles: { ordered: { steps: [depot] } } }
  depot: { kind: service }
faults:
  - { during: 1s..3s, outage: bus }
expect:
  - { metric: requests, of: depot, at_least: 150, at_most: 160 }
