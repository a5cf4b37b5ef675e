orrery: 1
title: Half of the requests wait by design
run_for: 18s
network: { preset: lan, stream: { reset_after: 2s } }
system:
  mqtt-broker: { kind: mqtt-broker }
  mqtt-client: { kind: mqtt-client, connects_to: mqtt-broker, count: 2, arrivals: constant rate=15/s, topic: news, filter: "$share/all/news", client_id: shared }
  publisher: { kind: publisher, publishes_to: mqtt-broker, count: 1, arrivals: constant rate=15/s, keys: uniform items=40, acks: all }
faults: []
nemesis: { profile: hostile, during: 1000ms..7000ms, of: [publisher], kinds: [crash], down: 1, rate: 121/min, lasts: 100ms..4s }
expect: [{ invariants: all }]
