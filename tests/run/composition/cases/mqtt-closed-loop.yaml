orrery: 1
title: An MQTT client can wait for each publication before the next
run_for: 1s
system:
  hub: { kind: mqtt-broker }
  device: { kind: mqtt-client, connects_to: hub, topic: news, arrivals: closed think=100ms }
expect:
  - { metric: success_rate, of: device, at_least: 100% }
