orrery: 1
title: Unknown operation crashes
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=30/s, keys: uniform items=40 }
  news: { kind: broker, partitions: 3, initial_delay: 100ms }
  worker: { kind: consumer, subscribes_to: news, from: earliest, calls: { store: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } } }
  store: { kind: raft, count: 3 }
expect:
  - { invariants: all }
  - { metric: handled, of: worker, at_least: 300 }
