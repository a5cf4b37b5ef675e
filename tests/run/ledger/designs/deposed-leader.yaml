orrery: 1
title: A replaced leader acknowledges messages after the election that dooms them
run_for: 20s
system:
  shop: { kind: publisher, publishes_to: broker, arrivals: burst rate=1/s size=1 every=1s, acks: leader }
  controller: { kind: controller }
  broker: { kind: broker, count: 3, replication_factor: 3, heartbeat: 50ms, session: 200ms, initial_delay: 100ms, calls: { controller: { timeout: 200ms, balance: leader } } }
  mailer: { kind: consumer, subscribes_to: broker, start_from: earliest, request_timeout: 1s }
faults:
  - { during: 6100ms..12s, partition: broker-1 and broker-3 <-> broker-2 and controller }
expect: [{ invariants: all }]
