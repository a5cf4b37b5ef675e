# refused: an mqtt-client does not support arrivals: closed
orrery: 1
title: An MQTT client with closed-loop arrivals
run_for: 1s
system:
  hub: { kind: mqtt-broker }
  device: { kind: mqtt-client, connects_to: hub, topic: news, arrivals: closed think=100ms }
