orrery: 1
title: Two brokers one controller
run_for: 12s
system:
  shop-a: { kind: publisher, publishes_to: news-a, arrivals: poisson rate=30/s, keys: uniform items=40 }
  shop-b: { kind: publisher, publishes_to: news-b, arrivals: poisson rate=30/s, keys: uniform items=40 }
  controller: { kind: controller, count: 3 }
  news-a: { kind: broker, partitions: 3, initial_delay: 100ms, count: 3, copies: 3, calls: { controller: { timeout: 200ms, balance: leader } } }
  news-b: { kind: broker, partitions: 3, initial_delay: 100ms, count: 2, copies: 2, calls: { controller: { timeout: 200ms, balance: leader } } }
  worker-a: { kind: consumer, subscribes_to: news-a, from: earliest }
  worker-b: { kind: consumer, subscribes_to: news-b, from: earliest }
expect:
  - { invariants: all }
  - { metric: handled, of: worker-a, at_least: 250 }
  - { metric: handled, of: worker-b, at_least: 250 }
