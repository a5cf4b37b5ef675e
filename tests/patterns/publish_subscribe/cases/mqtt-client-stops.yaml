orrery: 1
title: An MQTT client that stops disconnects cleanly
run_for: 4s
system:
  lamp: { kind: mqtt-client, connects_to: hub, topic: lamp, announces: true }
  sensor: { kind: mqtt-client, connects_to: hub, topic: a, qos: 2, arrivals: constant rate=50/s }
  hub: { kind: mqtt-broker }
  screen: { kind: mqtt-client, connects_to: hub, filter: "#", qos: 2 }
network: { preset: lan, latency: 20ms }
faults:
  - { at: 2s, stop: lamp }
  - { at: 2s, stop: sensor }
expect:
  - { invariants: all }
  - { event: connection_lost, of: hub, at_most: 0 }
  - { metric: success_rate, of: sensor, at_least: 100% }
  - { event: message_begun, of: screen, at_least: 95 }
