orrery: 1
title: A member is given a partition that it has not heard of
run_for: 60s
system:
  news: { kind: broker, partitions: 2 }
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=20/s }
  mailer: { kind: consumer, subscribes_to: news, from: earliest, count: 3, session: 5s }
faults:
  - { at: 10s, add-partitions: news, partitions: 12 }
  - { at: 20s, crash: mailer-1 }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 55s..60s, at_least: 1 }
