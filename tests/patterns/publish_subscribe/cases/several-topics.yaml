orrery: 1
title: Each topic of a broker group keeps its own messages, also in transactions and with more partitions
run_for: 10s
system:
  controller: { kind: controller, count: 3 }
  news:
    kind: broker
    count: 3
    topics: [orders, mails, invoices]
    partitions: 2
    replication_factor: 2
    heartbeat: 100ms
    session: 1s
    initial_delay: 100ms
    calls: { controller: { timeout: 200ms, balance: leader } }
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=50/s, metadata_age: 500ms }
  office: { kind: publisher, publishes_to: news/mails, arrivals: constant rate=10/s, transaction: 100ms }
  mailer: { kind: consumer, subscribes_to: news/mails, start_from: earliest, isolation: read-committed }
  biller:
    kind: consumer
    count: 2
    subscribes_to: news/orders
    start_from: earliest
    assignor: cooperative-sticky
    publishes_to: news/invoices
    commit: with-results
    heartbeat: 200ms
    metadata_age: 500ms
  post: { kind: consumer, subscribes_to: news/invoices, start_from: earliest, isolation: read-committed, metadata_age: 500ms }
faults:
  - { at: 4s, add-partitions: news, partitions: 3 }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, at_least: 90, at_most: 100 }
  - { metric: handled, of: biller, at_least: 470, at_most: 500 }
  - { metric: handled, of: post, at_least: 470, at_most: 500 }
  - { metric: lost_messages, is: 0 }
  - { metric: reprocessed, is: 0 }
