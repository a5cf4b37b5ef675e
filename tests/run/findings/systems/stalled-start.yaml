orrery: 1
title: The first requests stall
run_for: 18s
network: { preset: lan, stream: { reset_after: 2s } }
system:
  consumer: { kind: consumer, count: 1, subscribes_to: broker, start_from: earliest }
  broker: { kind: broker, count: 3, replication_factor: 3, calls: { controller: { timeout: 300ms, balance: leader, retry: {} } } }
  controller: { kind: controller, count: 1, blocking_sync: false }
  publisher: { kind: publisher, publishes_to: broker, count: 1, arrivals: poisson rate=20/s, keys: hot-spot items=40 hot=10% load=50% }
faults:
  - { at: 3496ms, join: controller-1, as: voter }
  - { at: 3341ms, join: controller-1, as: voter }
nemesis: { profile: rough, during: 1000ms..7000ms, of: [consumer, controller, broker, publisher], kinds: [crash, pause, isolate, partition], down: 1, rate: 91/min, lasts: 50ms..600ms }
expect: [{ invariants: all }]
