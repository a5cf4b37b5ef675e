orrery: 1
title: A repeated join crosses its answer, and begins no rebalance
run_for: 10s
system:
  news: { kind: broker, partitions: 4 }
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=20/s }
  mailer: { kind: consumer, subscribes_to: news, from: earliest, count: 3, heartbeat: 300ms }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 5s..10s, at_least: 1 }
  - { event: rebalance_ended, of: news, at_most: 5 }
