orrery: 1
title: A service publishes to MQTT topics by calling the broker
run_for: 6s
system:
  user: { kind: client, operation: put, arrivals: constant rate=20/s, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, calls: { hub: { timeout: 500ms, topic: stock/scans } } }
  hub: { kind: mqtt-broker }
  stock: { kind: mqtt-client, connects_to: hub, filter: stock/+ }
  doors: { kind: mqtt-client, connects_to: hub, filter: doors/# }
faults:
  - { at: 4s, outage: hub, for: 2s }
expect:
  - { invariants: all }
  - { event: message_begun, of: stock, during: 1s..4s, at_least: 58 }
  - { event: message_begun, of: doors, at_most: 0 }
  - { metric: success_rate, of: user, during: 4500ms..5500ms, at_most: 0% }
accept: [failed requests at user]
