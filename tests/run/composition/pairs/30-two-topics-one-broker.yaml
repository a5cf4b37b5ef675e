orrery: 1
title: Two topics one broker
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=30/s, keys: uniform items=40 }
  news: { kind: broker, partitions: 3, initial_delay: 100ms, topics: [orders, mails] }
  worker: { kind: consumer, subscribes_to: news, from: earliest }
  post: { kind: publisher, publishes_to: news/mails, arrivals: poisson rate=60/s }
  mailer: { kind: consumer, subscribes_to: news/mails, from: earliest }
expect:
  - { invariants: all }
  - { metric: handled, of: worker, at_least: 250 }
  - { metric: handled, of: mailer, at_least: 250 }
  - { metric: handled, of: worker, at_most: 450 }
  - { metric: handled, of: mailer, at_least: 600 }
