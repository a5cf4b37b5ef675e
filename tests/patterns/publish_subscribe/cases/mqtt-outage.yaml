orrery: 1
title: An MQTT client resends in order what the broker refused during an outage
run_for: 8s
system:
  sensor: { kind: mqtt-client, connects_to: hub, topic: a, qos: 2, arrivals: constant rate=10/s }
  hub: { kind: mqtt-broker }
  screen: { kind: mqtt-client, connects_to: hub, filter: a, qos: 2 }
faults:
  - { at: 2s, outage: hub, for: 3s }
expect:
  - { invariants: all }
  - { event: message_begun, of: screen, during: 2200ms..5s, at_most: 0 }
  - { event: message_begun, of: screen, at_least: 78 }
