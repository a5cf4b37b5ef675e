orrery: 1
title: Several workers keep the order of a key
run_for: 60s
system:
  news: { kind: topic }
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=20/s, keys: uniform items=3 }
  mailer:
    kind: subscriber
    subscribes_to: news
    ordering: true
    ack_deadline: 1s
    extends: 0ms
    workers: 4
    service_time: exponential mean=100ms
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 55s..60s, at_least: 1 }
  - { metric: out_of_order, of: mailer, is: 0 }
accept: [repeated effects at mailer]
