orrery: 2
title: "MQTT QoS: at-most-once loses messages unless the broker resends them"
patterns: [publish-subscribe]
terms: [QoS, delivery guarantee, at-most-once, at-least-once, exactly-once, persistent session]
story: >
  MQTT's quality of service (QoS) selects one of three delivery guarantees. Three meters publish readings through a
  broker (mosquitto) to a display, which loses its network for two seconds in every eight. The display has a
  persistent session, so the broker remembers its subscription meanwhile. At QoS 0 (at-most-once), readings sent while
  the display is disconnected are lost. At QoS 1 (at-least-once), the broker resends unacknowledged readings, which
  creates a duplicate when only the acknowledgement was lost. At QoS 2 (exactly-once), the broker and the display
  exchange four packets per reading, which lets the display discard duplicates.
result: >
  QoS 0 lost {at-most: lost_messages of display} readings and duplicated {at-most: reprocessed of display}. QoS 1 lost
  {at-least: lost_messages of display} and duplicated {at-least: reprocessed of display}. QoS 2 lost
  {exactly: lost_messages of display} and duplicated {exactly: reprocessed of display}.
run_for: 60s
network: { preset: lan, latency: 50ms }

system:
  meter: { kind: mqtt-client, count: 3, connects_to: mosquitto, topic: "meters/{n}", arrivals: poisson rate=10/s }
  mosquitto: { kind: mqtt-broker }
  display:
    kind: mqtt-client
    connects_to: mosquitto
    filter: meters/+
    session_expiry: 5min
    keep_alive: 1s

faults:
  - { id: meters-start, at: 1s, start: meter }   # after the display has subscribed, so that it misses no reading
  - { id: tunnel, every: 8s, partition: display <-> mosquitto, for: 2s }

variants:
  - { id: at-most, title: "QoS 0, no resend", set: { system.meter.qos: 0, system.display.qos: 0 } }
  - { id: at-least, title: "QoS 1, resend", set: { system.meter.qos: 1, system.display.qos: 1 } }
  - { id: exactly, title: "QoS 2, resend and deduplicate", set: { system.meter.qos: 2, system.display.qos: 2 } }

knobs:
  - { path: system.display.session_expiry, label: Session expiry, values: [0ms, 1s, 5min] }
  - { path: system.display.receive_maximum, label: Maximum messages in flight, values: [1, 20, 1000] }

expect:
  - { invariants: all }
  - { metric: lost_messages, of: display, at_least: 50, variant: at-most }
  - { metric: lost_messages, of: display, is: 0, variant: at-least }
  - { metric: reprocessed, of: display, at_least: 1, variant: at-least }
  - { metric: lost_messages, of: display, is: 0, variant: exactly }
  - { metric: reprocessed, of: display, is: 0, variant: exactly }
