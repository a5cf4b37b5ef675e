orrery: 1
title: Twice cloud topic
run_for: 12s
system:
  shop-a: { kind: publisher, publishes_to: news-a, arrivals: poisson rate=30/s, keys: uniform items=40 }
  news-a: { kind: topic }
  worker-a: { kind: subscriber, subscribes_to: news-a }
  shop-b: { kind: publisher, publishes_to: news-b, arrivals: poisson rate=30/s, keys: uniform items=40 }
  news-b: { kind: topic }
  worker-b: { kind: subscriber, subscribes_to: news-b }
expect:
  - { invariants: all }
  - { metric: handled, of: worker-a, at_least: 250 }
  - { metric: handled, of: worker-b, at_least: 250 }
