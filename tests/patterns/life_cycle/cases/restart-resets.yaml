orrery: 1
title: A publisher reconnects as soon as its broker has restarted
run_for: 4s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=200/s, keys: uniform items=40 }
  news: { kind: broker, initial_delay: 100ms }
faults:
  - { at: 1s, crash: news, for: 100ms }
expect:
  - { metric: goodput, of: shop, during: 2s..4s, at_least: 150/s }
