# The controller admits broker-2, but its reply comes too late. It then elects broker-2, so broker-1 must wait for it.
orrery: 1
title: A leader does not hear that a follower is in sync again
run_for: 90s
system:
  shop: { kind: publisher, like: kafka, publishes_to: broker, arrivals: constant rate=10/s }
  controller: { kind: controller, count: 3 }
  broker:
    kind: broker
    like: kafka
    count: 3
    replication_factor: 3
    min.insync.replicas: 2
    calls: { controller: { timeout: 2s, balance: leader } }
  mailer: { kind: consumer, subscribes_to: broker, start_from: earliest }
faults:
  - { during: 10s..20s, stop: broker-2 }
  - { id: late-answers, during: 19s..27s, delay: controller -> broker-1, by: 2500ms }
  - { during: 26s..50s, partition: broker-1 and broker-3 <-> broker-2 and controller }
expect:
  - { invariants: all }
  - { metric: lost_messages, of: mailer, at_most: 0 }
  - { metric: handled, of: mailer, at_least: 850 }
accept: [repeated effects at mailer]
