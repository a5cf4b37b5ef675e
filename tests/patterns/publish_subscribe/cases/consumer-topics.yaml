orrery: 1
title: Consumers read and write several topics of one broker group
run_for: 6s
system:
  shop: { kind: publisher, publishes_to: news/orders, arrivals: constant rate=20/s, keys: uniform items=50 }
  news: { kind: broker, partitions: 2, topics: invoices orders letters receipts, initial_delay: 100ms }
  biller:
    kind: consumer
    count: 2
    subscribes_to: news/orders
    start_from: earliest
    assignor: cooperative-sticky
    heartbeat: 200ms
    publishes_to: news/invoices
    poison_rate: 20%
    max_attempts: 1
    dead_letters_to: news/letters
  mailer: { kind: consumer, subscribes_to: news/invoices, start_from: earliest, commit: with-results, publishes_to: news/receipts }
  archive: { kind: consumer, subscribes_to: news/receipts, start_from: earliest, isolation: read-committed }
  clerk: { kind: consumer, subscribes_to: news/letters, start_from: earliest }
faults:
  - { at: 2s, stop: biller-1, for: 1s }
expect:
  - { invariants: all }
  - { metric: handled, of: archive, at_least: 70, at_most: 112 }
  - { metric: handled, of: clerk, at_least: 8, at_most: 50 }
  - { metric: reprocessed, of: archive, is: 0 }
