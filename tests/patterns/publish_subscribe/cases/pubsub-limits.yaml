orrery: 1
title: Retention, push backoff, ordered push and seek follow Cloud Pub/Sub
run_for: 30s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=10/s, keys: uniform items=20 }
  news: { kind: topic }
  slow: { kind: subscriber, subscribes_to: news, service_time: 200ms, max_in_flight: 1, retention: 5s }
  refusing: { kind: subscriber, subscribes_to: news, delivery: push, poison_rate: 100% }
  ordered: { kind: subscriber, count: 2, subscribes_to: news, delivery: push, ordering: true, service_time: 50ms }
  replayed: { kind: subscriber, subscribes_to: news, retention: 5s }
  unretained: { kind: subscriber, subscribes_to: news, retain_acked: false, poison_rate: 20%, retry_backoff: 1s..1s }
faults:
  - { at: 25s, seek: replayed, back: 20s }
  - { at: 25s, seek: unretained, back: 20s }
expect:
  - { invariants: all }
  - { metric: delivery_time, stat: max, of: slow, at_most: 5300ms, for: successes }
  - { metric: lost_messages, of: slow, at_least: 90 }
  - { event: work_failed, of: refusing, at_least: 8, at_most: 12 }
  - { metric: out_of_order, of: ordered, is: 0 }
  - { metric: reprocessed, of: replayed, at_least: 49, at_most: 51 }
  - { metric: reprocessed, of: unretained, at_most: 1 }
  - { metric: data_lost, of: unretained, at_most: 25 }
