orrery: 1
title: A Kafka producer skips its backoff when the partition has a new leader
run_for: 12s
system:
  controller: { kind: controller }
  news: { kind: broker, count: 2, partitions: 2, replication_factor: 2, calls: { controller: { timeout: 200ms, balance: leader } } }
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=50/s, retry_backoff: 4s..4s }
faults:
  - { at: 6s, stop: news-1 }
expect:
  - { invariants: all }
  - { metric: latency, stat: max, of: shop, during: 6s..12s, at_most: 500ms }
