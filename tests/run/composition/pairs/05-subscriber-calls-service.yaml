orrery: 1
title: Subscriber calls service
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=30/s, keys: uniform items=40 }
  news: { kind: topic }
  worker: { kind: subscriber, subscribes_to: news, calls: { mail: { timeout: 400ms, breaker: { window: { calls: 10 }, wait_open: 500ms } } } }
  mail: { kind: service, workers: 8, service_time: 1ms }
expect:
  - { invariants: all }
  - { metric: handled, of: worker, at_least: 250 }
  - { metric: call_attempts, of: worker, at_least: 250 }
