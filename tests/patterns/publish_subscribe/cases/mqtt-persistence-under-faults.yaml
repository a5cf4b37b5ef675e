orrery: 1
title: Stops and crashes of a persistent MQTT broker interrupt exchanges in progress
run_for: 20s
network: { preset: wan }
system:
  sensor: { kind: mqtt-client, connects_to: hub, topic: data, qos: 2, arrivals: poisson rate=30/s, session_expiry: 1h }
  lamp: { kind: mqtt-client, connects_to: hub, topic: status, announces: true }
  hub: { kind: mqtt-broker, persistence: true, autosave_interval: 2s }
  screen: { kind: mqtt-client, count: 2, connects_to: hub, filter: "#", qos: 2, session_expiry: 1h }
faults:
  - { at: 3s, stop: hub, for: 500ms }
  - { at: 7s, stop: hub, for: 500ms }
  - { at: 9s, kill: hub, for: 500ms }
  - { at: 14s, crash: hub, for: 500ms }
expect:
  - { invariants: all }
  - { metric: reprocessed, of: screen, during: 0s..9s, is: 0 }
  - { metric: handled, of: screen, during: 18s..20s, at_least: 60 }
  - { state: announced, of: each screen, during: 19s..20s, is: online }
  - { metric: data_lost, of: screen, at_most: 120 }
accept: [repeated effects at screen]
