orrery: 1
title: A Kafka producer skips its backoff when the partition has a new leader
run_for: 12s
system:
  controller: { kind: controller }
  news: { kind: broker, count: 2, partitions: 2, replication_factor: 2, calls: { controller: { timeout: 200ms, balance: leader } } }
  shop: { kind: publisher, like: kafka, publishes_to: news, arrivals: constant rate=50/s, retry.backoff.ms: 4000, retry.backoff.max.ms: 4000 }
faults:
  - { at: 6s, stop: news-1 }
variants:
  - { id: kafka }
  - { id: equal, set: { system.shop.retry_timing: equal } }
expect:
  - { invariants: all }
  - { metric: latency, stat: max, of: shop, during: 6s..12s, at_most: 500ms, variant: kafka }
  - { metric: latency, stat: max, of: shop, during: 6s..12s, at_least: 2s, variant: equal }
