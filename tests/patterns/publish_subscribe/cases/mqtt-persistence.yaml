orrery: 1
title: An MQTT broker restarts while a subscriber is away
run_for: 20s
system:
  sensor: { kind: mqtt-client, connects_to: hub, topic: data, qos: 2, arrivals: constant rate=5/s, session_expiry: 1h }
  hub: { kind: mqtt-broker, persistence: true }
  screen: { kind: mqtt-client, connects_to: hub, filter: data, qos: 2, session_expiry: 1h }
faults:
  - { at: 2s, crash: screen, for: 12s }
  - { id: restart, at: 8100ms, rolling-restart: hub, how: stop, down: 1s }
variants:
  - { id: stopped, title: Stopped, set: {} }
  - { id: volatile, title: Without persistence, set: { system.hub.persistence: false } }
  - { id: crashed, title: Crashed after an autosave, set: { system.hub.autosave_interval: 5s, faults.restart.how: crash } }
  - { id: each-change, title: Crashed with a save for each change, set: { system.hub.autosave_on_changes: 1, faults.restart.how: crash } }
expect:
  - { invariants: all }
  - { metric: lost_messages, of: screen, is: 0, variant: stopped }
  - { metric: reprocessed, of: screen, is: 0, variant: stopped }
  - { metric: lost_messages, of: screen, at_least: 55, variant: volatile }
  - { metric: lost_messages, of: screen, at_least: 14, at_most: 17, variant: crashed }
  - { metric: lost_messages, of: screen, is: 0, variant: each-change }
