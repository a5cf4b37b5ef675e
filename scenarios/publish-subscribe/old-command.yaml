orrery: 2
title: "Retained message: an old command repeats on every reconnect"
patterns: [publish-subscribe]
terms: [retained message]
story: >
  In MQTT, a publisher can mark a message as retained. The broker stores each topic's latest retained message and
  sends it to any client that subscribes later. A publisher (telephone) sends one command through the broker
  (mosquitto) to open a gate. The subscriber (gate) restarts every nine seconds and subscribes again each time. If the
  command was retained, the broker delivers it after every restart, and the gate opens again. Retain messages that
  describe state, not messages that request an action.
result: >
  The gate repeated the command {retained: reprocessed of gate} times when it was retained, and
  {once: reprocessed of gate} times when it was not.
run_for: 100s
network: { preset: lan }

system:
  telephone: { kind: mqtt-client, connects_to: mosquitto, topic: home/gate/set, arrivals: constant rate=1/min }
  mosquitto: { kind: mqtt-broker }
  gate: { kind: mqtt-client, connects_to: mosquitto, filter: home/gate/set }

variants:
  - { id: retained, title: Retained, set: { system.telephone.retain: true } }
  - { id: once, title: Not retained, set: {} }

faults:
  - { id: radio-gone, every: 9s, crash: gate, for: 1s }

expect:
  - { invariants: all }
  - { metric: reprocessed, of: gate, variant: retained, at_least: 3 }
  - { metric: reprocessed, of: gate, variant: once, is: 0 }
  - { metric: handled, of: gate, variant: once, is: 1 }
