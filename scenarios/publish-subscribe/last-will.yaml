orrery: 2
title: "Last will: only a stable client ID keeps a restarted client from looking offline"
patterns: [publish-subscribe]
terms: [last will, client ID, MQTT keep-alive]
story: >
  A last will is a message that an MQTT broker publishes for a client whose connection is lost. A sensor publishes
  "online" on connecting and registers "offline" as its will with the broker (mosquitto). A dashboard shows the latest
  status. At 10 s the sensor loses power and comes back at a new network address (sensor-2), so nothing resets its old
  connection. If it reconnects under the same name, or client ID, the broker closes the old connection at once.
  "Offline" then arrives before the new "online". With a new ID, the old connection stays open until 30 s, when the
  broker's check for silent connections (MQTT keep-alive) closes it. "Offline" then arrives last, although the sensor
  is healthy.
result: >
  With a new client ID, the dashboard showed the connected sensor as offline from 45 s to 60 s. With a stable ID, it
  showed the sensor as online.
run_for: 60s
network: { preset: lan }

system:
  mosquitto: { kind: mqtt-broker }
  sensor:
    kind: mqtt-client
    count: 2
    connects_to: mosquitto
    topic: home/sensor/1
    announces: true
    keep_alive: 20s
    session_expiry: 1h                 # a will is delayed only while the session lasts
  dashboard: { kind: mqtt-client, connects_to: mosquitto, filter: home/sensor/+ }

faults:
  - { id: restart, at: 10s, crash: sensor-1 }
  - { id: new-address, at: 10500ms, start: sensor-2 }

variants:
  - { id: own-name, title: Stable client ID, set: { system.sensor.client_id: shared } }
  - { id: new-name, title: New client ID on restart, set: { system.sensor.client_id: new } }

knobs:
  - { path: system.sensor.keep_alive, label: Keep-alive, range: 5s..60s }
  - { path: system.sensor.will_delay, label: Will delay, values: [0ms, 5s, 60s] }

expect:
  - { state: announced, of: dashboard, is: online, during: 45s..60s, variant: own-name }
  - { state: announced, of: dashboard, is: offline, during: 45s..60s, variant: new-name }
  - { state: connection, of: sensor-2, is: connected, during: 45s..60s }

show: { claim: messages_delivered of dashboard }
