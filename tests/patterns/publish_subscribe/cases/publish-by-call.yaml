orrery: 1
title: With idempotency keys, a call publishes one message, however often it is retried and whichever broker leads
run_for: 10s
system:
  user: { kind: client, arrivals: constant rate=40/s, operation: order, calls: { shop: { timeout: 8s } } }
  shop:
    kind: service
    workers: 500
    service_time: 1ms
    calls:
      news: { topic: mails, timeout: 100ms, retry: { max_attempts: 50, backoff: 20ms..100ms } }
      audit: { timeout: 100ms, retry: { max_attempts: 50, backoff: 20ms..100ms } }
  controller: { kind: controller, count: 3 }
  news: { kind: broker, deduplicate: true, count: 3, topics: [orders, mails], partitions: 3, replication_factor: 3, heartbeat: 100ms, session: 500ms, initial_delay: 100ms, calls: { controller: { timeout: 200ms, balance: leader } } }
  audit: { kind: topic, deduplicate: true }
  mailer: { kind: consumer, subscribes_to: news/mails, start_from: earliest, heartbeat: 200ms }
  packer: { kind: consumer, subscribes_to: news/orders, start_from: earliest }
  auditor: { kind: subscriber, subscribes_to: audit }
faults:
  - { at: 2s, pause: audit, for: 400ms }
  - { at: 3s, pause: news-2, for: 300ms }
  - { at: 5s, kill: news-1, for: 1s }
  - { at: 7s, outage: news, for: 300ms }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, at_least: 100% }
  - { metric: handled, of: mailer, at_least: 390, at_most: 400 }
  - { metric: handled, of: auditor, at_least: 390, at_most: 400 }
  - { metric: handled, of: packer, is: 0 }
  - { metric: reprocessed, is: 0 }
  - { metric: lost_messages, is: 0 }
