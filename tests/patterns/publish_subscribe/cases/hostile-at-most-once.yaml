orrery: 1
title: At most once, whatever befalls the brokers
run_for: 120s
system:
  controller: { kind: controller, count: 3 }
  news:
    kind: broker
    count: 3
    partitions: 4
    copies: 3
    min_in_sync: 2
    heartbeat: 200ms
    session: 1s
    lag_max: 2s
    calls: { controller: { timeout: 200ms, balance: leader } }
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=20/s, request_timeout: 2s }
  mailer:
    kind: consumer
    subscribes_to: news
    from: earliest
    count: 3
    session: 2s
    heartbeat: 300ms
    request_timeout: 2s
    service_time: 30ms
    batch: 20
    commit: before
    assignor: cooperative-sticky
nemesis: { profile: hostile, during: 5s..45s, of: news }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 115s..120s, at_least: 1 }
accept: [lost writes at mailer, leader outages at news]
