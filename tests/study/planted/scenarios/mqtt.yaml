orrery: 1
title: An MQTT subscriber at QoS 2 with a persistent session
run_for: 12s
network: { preset: lan, latency: 20ms }
system:
  sensor: { kind: mqtt-client, connects_to: mosquitto, topic: home/door, qos: 2, arrivals: poisson rate=20/s }
  mosquitto: { kind: mqtt-broker }
  dashboard: { kind: mqtt-client, connects_to: mosquitto, filter: home/+, qos: 2, session_expiry: 1min, keep_alive: 1s }
accept: [repeated effects at dashboard]  # a subscriber that crashes can get a message again
