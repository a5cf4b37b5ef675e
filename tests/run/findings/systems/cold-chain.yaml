orrery: 1
title: "Cold chain: the warehouse uplink drops"
run_for: 35s
system:
  freezers: { kind: mqtt-client, count: 10, connects_to: mosquitto, topic: warehouse/temperature, arrivals: poisson rate=2/s, keep_alive: 5s, session_expiry: 5min }
  mosquitto: { kind: mqtt-broker, like: mosquitto, max_queued_messages: 100 }
  wallboard: { kind: mqtt-client, connects_to: mosquitto, filter: "warehouse/#", qos: 0 }
  ingest: { kind: event-handler, subscribes_to: mosquitto, calls: { timescale: { timeout: 500ms } } }
  timescale: { kind: database, deduplicate: true }
faults:
  - { at: 8s, partition: mosquitto <-> ingest, for: 11s }
