orrery: 1
title: Brokers that stop hand over their partitions long before the session would end
run_for: 16s
system:
  controller: { kind: controller, count: 3 }
  news: { kind: broker, count: 3, partitions: 6, replication_factor: 3, min_in_sync: 2, initial_delay: 100ms, calls: { controller: { timeout: 200ms, balance: leader, retry: { max_attempts: 20, backoff: 50ms..100ms } } } }
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=50/s }
  mailer: { kind: consumer, subscribes_to: news, start_from: earliest, heartbeat: 200ms }
faults:
  - { at: 6s, rolling-restart: news, how: stop, down: 1s, gap: 2s }
expect:
  - { invariants: all }
  - { metric: latency, stat: max, of: shop, during: 6s..16s, at_most: 1s }
  - { metric: handled, of: mailer, at_least: 790 }
  - { metric: lost_messages, of: mailer, is: 0 }
accept: [repeated effects at mailer]
