orrery: 1
title: A stateless service publishes only the orders that its store accepts
run_for: 4s
system:
  user:
    kind: client
    arrivals: constant rate=50/s
    keys: uniform items=10
    mix: { get: 30%, place: 70% }
    value: 5
    calls: { shop: { timeout: 2s } }
  shop:
    kind: service
    workers: 4
    service_time: 1ms
    calling: fan-out
    calls: { hub: { timeout: 500ms, topic: orders }, database: { timeout: 500ms } }
  database: { kind: service, data: orders, service_time: 1ms }
  hub: { kind: mqtt-broker }
  page: { kind: read-model, subscribes_to: hub/orders }
expect:
  - { invariants: all }
  - { event: event_stored, of: database, is: 10 }
  - { event: projected, of: page, is: 10 }
