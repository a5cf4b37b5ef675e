orrery: 1
title: A broker without a controller crashes before it has flushed its new partitions
run_for: 8s
system:
  news: { kind: broker, count: 3, partitions: 1, initial_delay: 100ms }
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=20/s, keys: uniform items=100, metadata_age: 100ms }
  mailer: { kind: consumer, subscribes_to: news, start_from: earliest, metadata_age: 100ms, heartbeat: 200ms }
faults:
  - { at: 1300ms, add-partitions: news, partitions: 4 }
  - { at: 1301ms, crash: news-2, for: 100ms }
expect:
  - { metric: handled, of: mailer, during: 4s..8s, at_least: 76 }
  - { metric: success_rate, of: shop, at_least: 99% }
