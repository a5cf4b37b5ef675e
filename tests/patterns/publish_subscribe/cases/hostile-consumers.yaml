orrery: 1
title: Exactly once, whatever befalls cooperative consumers
run_for: 100s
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
  shop:
    kind: publisher
    publishes_to: news
    arrivals: poisson rate=20/s
    metadata_age: 2s
    request_timeout: 2s
    transaction: 500ms
    transaction_timeout: 3s
  mailer:
    kind: consumer
    subscribes_to: news
    from: earliest
    count: 3
    session: 2s
    heartbeat: 300ms
    metadata_age: 3s
    request_timeout: 2s
    service_time: 30ms
    batch: 20
    commit: with-results
    publishes_to: results
    transaction_timeout: 3s
    assignor: cooperative-sticky
    isolation: read-committed
  results: { kind: broker }
  reader: { kind: consumer, subscribes_to: results, from: earliest, isolation: read-committed }
faults:
  - { at: 20s, add-partitions: news, partitions: 6, optional: true }
nemesis: { profile: hostile, during: 5s..45s, of: mailer }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 95s..100s, at_least: 1 }
  - { metric: lost_messages, of: mailer, is: 0 }
  - { metric: reprocessed, of: reader, is: 0 }
