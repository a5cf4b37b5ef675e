orrery: 1
title: A transaction is aborted where one of its messages expires
run_for: 60s
system:
  news: { kind: broker }
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=20/s, transaction: 1s, delivery_timeout: 3s, request_timeout: 1s }
  mailer: { kind: consumer, subscribes_to: news, from: earliest, isolation: read-committed }
faults:
  - { at: 10s, pause: news, for: 10s }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 55s..60s, at_least: 1 }
  - { metric: lost_messages, of: mailer, is: 0 }
accept: [failed requests at shop]
