orrery: 1
title: Consumers go on with the other partitions when their coordinator dies
run_for: 40s
system:
  shop: { kind: publisher, like: kafka, publishes_to: news, arrivals: constant rate=30/s }
  controller: { kind: controller }
  news: { kind: broker, like: kafka, count: 3, num.partitions: 6 }
  mailer: { kind: consumer, like: kafka, count: 2, subscribes_to: news }
faults:
  - { at: 10s, kill: news-3 }
variants:
  - { id: three }
  - { id: one, set: { system.news.offsets.topic.replication.factor: 1 } }
expect:
  - { metric: handled, of: mailer, during: 30s..40s, at_least: 150, variant: three }
  - { metric: handled, of: mailer, during: 30s..40s, is: 0, variant: one }
accept: [leader outages at news, failed requests at shop]
