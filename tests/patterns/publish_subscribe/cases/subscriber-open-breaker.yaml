orrery: 1
title: Time advances while an open breaker fails every delivery at once
run_for: 3s
network: { latency: 0ms }
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=5/s }
  news: { kind: topic }
  worker: { kind: subscriber, subscribes_to: news, service_time: 0ms, calls: { mail: { timeout: 400ms, breaker: { window: { calls: 10 }, wait_open: 300ms } } } }
  mail: { kind: service, workers: 8, service_time: 1ms }
faults:
  - { at: 1s, outage: mail, for: 500ms }
expect:
  - { invariants: all }
  - { metric: trips, of: worker, at_least: 1 }
  - { metric: handled, of: worker, at_least: 14 }
