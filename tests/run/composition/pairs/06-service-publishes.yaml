orrery: 1
title: Service publishes
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { shop: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  shop: { kind: service, workers: 8, service_time: 1ms, publishes_to: news }
  news: { kind: broker, partitions: 3, initial_delay: 100ms }
  worker: { kind: consumer, subscribes_to: news, from: earliest }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 1s..12s, at_least: 99% }
  - { metric: handled, of: worker, at_least: 250 }
