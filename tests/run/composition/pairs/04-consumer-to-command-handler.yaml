orrery: 1
title: Consumer to command handler
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=30/s, keys: uniform items=40 }
  news: { kind: broker, partitions: 3, initial_delay: 100ms }
  worker: { kind: consumer, subscribes_to: news, from: earliest, calls: { bank: { timeout: 400ms, operation: deposit } } }
  bank: { kind: command-handler, count: 2, store: journal }
  journal: { kind: event-store }
expect:
  - { invariants: all }
  - { metric: handled, of: worker, at_least: 250 }
  - { metric: call_attempts, of: worker, at_least: 250 }
