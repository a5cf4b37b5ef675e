orrery: 1
title: A poison message blocks a consumer
run_for: 6s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: poisson rate=30/s, keys: uniform items=1000 }
  orders: { kind: broker, initial_delay: 0ms }
  biller: { kind: consumer, start_from: earliest, poison_rate: 5%, retry_backoff: 10ms..20ms, calls: { bank: { timeout: 1s } } }
  bank: { kind: service }
  # Its subscriber names no topic, because there is only one.
  news: { kind: topic }
  reader: { kind: subscriber }
expect:
  - { metric: requests, of: bank, at_least: 140 }
