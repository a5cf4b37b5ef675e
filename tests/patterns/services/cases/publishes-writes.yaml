orrery: 1
title: A store publishes its writes, and a read model shows them
run_for: 4s
system:
  writer:
    kind: client
    arrivals: constant rate=20/s
    keys: uniform items=10
    mix: { put: 50%, add: 50% }
    calls: { shop: { timeout: 2s } }
  reader: { kind: client, arrivals: constant rate=20/s, mix: { get: 100% }, calls: { shop: { timeout: 2s } } }
  shop: { kind: service, data: key-value, workers: 4, service_time: 1ms, publishes_to: hub/changes }
  hub: { kind: mqtt-broker }
  page: { kind: read-model, subscribes_to: hub/changes }
expect:
  - { invariants: all }
  - { metric: calls, of: shop, at_least: 78, at_most: 80 }
  - { event: projected, of: page, at_least: 76, at_most: 80 }
