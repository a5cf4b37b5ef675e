orrery: 1
title: A group keeps its generation when its coordinator moves, so it repeats no message
run_for: 30s
system:
  shop: { kind: publisher, like: kafka, publishes_to: news, arrivals: constant rate=20/s }
  controller: { kind: controller }
  news: { kind: broker, like: kafka, count: 3, num.partitions: 3, default.replication.factor: 3 }
  mailer: { kind: consumer, like: kafka, count: 2, subscribes_to: news, auto.offset.reset: earliest }
faults:
  - { at: 12s, stop: news-3 }
  - { at: 20s, stop: mailer-2 }
expect:
  - { invariants: all }
  - { metric: reprocessed, of: mailer, is: 0 }
  - { metric: delivery_time, stat: max, of: mailer, during: 10s..19s, at_most: 1s }
  - { metric: handled, of: mailer, during: 25s..30s, at_least: 95 }
