# The replicated cluster has no leaders for two seconds, and the group's first rebalance outlasts the run.
orrery: 2
title: Messages that wait for a group's first rebalance are not lost
run_for: 4s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=1/s }
  news: { kind: broker, count: 3, replication_factor: 3, initial_delay: 100ms }
  quorum: { kind: controller }
  mailer: { kind: consumer, subscribes_to: news }
expect:
  - { invariants: no-lost-writes }
  - { metric: data_pending, of: mailer, at_least: 2 }
