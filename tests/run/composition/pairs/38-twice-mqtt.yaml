orrery: 1
title: Twice mqtt
run_for: 12s
system:
  hub-a: { kind: mqtt-broker }
  sensor-a: { kind: mqtt-client, connects_to: hub-a, topic: home/door, arrivals: poisson rate=10/s }
  panel-a: { kind: mqtt-client, connects_to: hub-a, filter: home/+ }
  hub-b: { kind: mqtt-broker }
  sensor-b: { kind: mqtt-client, connects_to: hub-b, topic: home/door, arrivals: poisson rate=10/s }
  panel-b: { kind: mqtt-client, connects_to: hub-b, filter: home/+ }
expect:
  - { invariants: all }
  - { event: effect_applied, of: panel-a, at_least: 80 }
  - { event: effect_applied, of: panel-b, at_least: 80 }
