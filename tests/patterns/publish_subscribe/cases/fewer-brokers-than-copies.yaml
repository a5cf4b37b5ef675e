orrery: 1
title: A single broker commits whatever min_in_sync says
run_for: 30s
system:
  controller: { kind: controller, count: 3 }
  news: { kind: broker, count: 1, copies: 3, min_in_sync: 2, calls: { controller: { timeout: 200ms, balance: leader } } }
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=20/s, acks: leader }
  mailer: { kind: consumer, subscribes_to: news }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 25s..30s, at_least: 1 }
