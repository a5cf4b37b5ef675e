orrery: 1
title: Publisher to read model
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=30/s, keys: uniform items=40 }
  news: { kind: broker, initial_delay: 100ms }
  page: { kind: read-model, subscribes_to: news, workers: 8, service_time: 1ms, projection: { repeated: ignored } }
expect:
  - { invariants: all }
  - { metric: changes_applied, of: page, at_least: 250 }
