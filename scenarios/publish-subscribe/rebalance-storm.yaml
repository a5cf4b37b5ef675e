orrery: 2
title: "Rebalance storm: a rolling restart pauses a consumer group"
patterns: [publish-subscribe]
terms: [rebalance storm, rebalance, eager rebalance, cooperative rebalance, static membership]
story: >
  Kafka divides a topic's partitions (its parts) among a group of consumers. When a consumer joins or leaves, Kafka
  reassigns them in a rebalance. Many rebalances in succession are a rebalance storm. A producer (source) publishes to
  twelve partitions on a broker, and six consumers (worker) restart one at a time, five seconds apart. In an eager
  rebalance every consumer gives up all its partitions at each restart. A cooperative rebalance pauses only the
  partitions that change owner. With static membership, a restarted consumer keeps its identity and gets its old
  partitions back without a rebalance. Compare how long the partitions have no consumer.
result: >
  Summed over partitions, the time without a consumer was {eager: unowned_time of worker} with eager rebalances and
  {cooperative: unowned_time of worker} with cooperative ones. With static membership it was
  {named: unowned_time of worker}.
run_for: 40s
network: { preset: lan }

system:
  source:
    kind: publisher
    publishes_to: broker
    arrivals: poisson rate=200/s
    keys: uniform items=1000
  broker: { kind: broker, partitions: 12, initial_delay: 200ms }
  worker:
    kind: consumer
    count: 6
    subscribes_to: broker
    start_from: earliest
    service_time: exponential mean=15ms
    batch: 50
    session: 3s
    heartbeat: 300ms
    max_poll_interval: 10s

faults:
  - { id: roll-1, at: 5s, crash: worker-1, for: 1s }
  - { id: roll-2, at: 10s, crash: worker-2, for: 1s }
  - { id: roll-3, at: 15s, crash: worker-3, for: 1s }
  - { id: roll-4, at: 20s, crash: worker-4, for: 1s }
  - { id: roll-5, at: 25s, crash: worker-5, for: 1s }
  - { id: roll-6, at: 30s, crash: worker-6, for: 1s }

variants:
  - { id: eager, title: Eager rebalance, set: { system.worker.assignor: range } }
  - { id: cooperative, title: Cooperative rebalance, set: { system.worker.assignor: cooperative-sticky } }
  - { id: named, title: Static membership, set: { system.worker.static_members: true } }

knobs:
  - { path: system.worker.session, label: Session timeout, range: 1s..10s }
  - { path: system.worker.batch, label: Maximum batch size, values: [1, 50, 500] }

expect:
  - { invariants: all }
  - { metric: unowned_time, of: worker, variant: cooperative, at_most: 0.9 times eager }
  - { metric: unowned_time, of: worker, variant: named, at_most: 0.7 times eager }
  - { metric: lost_messages, of: worker, is: 0 }
accept: [repeated effects at worker]
