# After AronChung/blog #97.
orrery: 1
title: "Poll interval: a long batch is never committed"
story: >
  A Kafka consumer (sync) needs longer than max.poll.interval.ms for one batch, so it leaves its group, cannot commit,
  and reads the same messages again while the backlog grows. Smaller batches or a longer interval let it catch up.
run_for: 60s
network: { preset: lan }
system:
  shop: { kind: publisher, publishes_to: broker, arrivals: constant rate=10/s }
  broker: { kind: broker, partitions: 1, initial_delay: 200ms }
  sync:
    kind: consumer
    subscribes_to: broker
    start_from: earliest
    service_time: 50ms
    batch: 100
    max_poll_interval: 3s
    heartbeat: 500ms
faults:
  - { id: backlog, at: 10s, start: sync-1 }
variants:
  - { id: incident, title: Batches of 100 in 3 s, set: {} }
  - { id: small-batches, title: Batches of 20, set: { system.sync.batch: 20 } }
  - { id: long-interval, title: An interval of 10 s, set: { system.sync.max_poll_interval: 10s } }
expect:
  - { invariants: all }
  - { event: poll_interval_exceeded, of: sync, after: 45s, within: 10s, variant: incident }
  - { metric: reprocessed, of: sync, at_least: 300, variant: incident }
  - { metric: lag, stat: max, of: sync, during: 50s..60s, at_least: 400, variant: incident }
  - { metric: reprocessed, of: sync, is: 0, variant: small-batches }
  - { metric: reprocessed, of: sync, is: 0, variant: long-interval }
  - { metric: lag, stat: max, of: sync, during: 50s..60s, at_most: 10, variant: small-batches }
  - { metric: lag, stat: max, of: sync, during: 50s..60s, at_most: 10, variant: long-interval }
