orrery: 1
title: Consumer breaker service
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=30/s, keys: uniform items=40 }
  news: { kind: broker, partitions: 3, initial_delay: 100ms }
  worker: { kind: consumer, subscribes_to: news, from: earliest, calls: { mail: { timeout: 400ms, breaker: { window: { calls: 10 }, wait_open: 500ms } } } }
  mail: { kind: service, workers: 8, service_time: 1ms, effects: true, idempotent: true }
faults:
  - { at: 3s, outage: mail, for: 2s }
expect:
  - { invariants: all }
  - { metric: handled, of: worker, at_least: 250 }
  - { metric: call_attempts, of: worker, at_least: 250 }
