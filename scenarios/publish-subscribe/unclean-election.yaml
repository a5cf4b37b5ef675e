orrery: 2
title: "Unclean leader election: an outdated replica keeps taking writes, but loses data"
patterns: [publish-subscribe, leader-election]
terms: [unclean leader election, ISR]
story: >
  Kafka replicates each partition (part of a topic), and one replica, the leader, accepts writes. Kafka's coordinating
  nodes (controller) normally choose the leader from the up-to-date replicas, the in-sync replica set (ISR). Unclean
  leader election also allows an outdated replica to lead. Two producers (shop) publish to three brokers. From 5 s,
  broker-3 cannot reach the other two and falls behind on the four partitions that they lead. From 9 s to 15 s those
  two are cut off from all nodes. If broker-3 becomes the leader, publishing resumes, but the messages that broker-3
  missed are lost. A consumer (mailer) that starts at 17 s never sees them. Without unclean election, those partitions
  are unavailable until an in-sync replica returns.
result: >
  The mailer lost {unclean: lost_messages of mailer} acknowledged orders with unclean leader election, and
  {clean: lost_messages of mailer} without it.
run_for: 25s
network: { preset: lan }

system:
  shop:
    kind: publisher
    count: 2
    publishes_to: broker
    arrivals: poisson rate=50/s
    keys: uniform items=500
    request_timeout: 500ms             # Kafka's default: 30 s
  controller: { kind: controller, count: 3 }
  broker:
    kind: broker
    count: 3
    partitions: 6
    replication_factor: 3
    lag_max: 500ms                     # Kafka's default: 30 s
    heartbeat: 200ms
    session: 1s                        # Kafka's default: 9 s
    initial_delay: 200ms
    calls: { controller: { timeout: 200ms, balance: leader } }
  mailer:
    kind: consumer
    subscribes_to: broker
    start_from: earliest
    service_time: 2ms
    request_timeout: 1s
    heartbeat: 500ms
    session: 5s

faults:
  - { id: misses-some, during: 5s..9s, partition: broker-3 <-> others of broker }
  - { id: before-mailer, at: 0s, crash: mailer, for: 17s }
  - { id: first-gone, during: 9s..15s, isolate: broker-1 }
  - { id: second-gone, during: 9s..15s, isolate: broker-2 }

variants:
  - { id: unclean, title: Unclean election allowed, set: { system.broker.unclean_election: true } }
  - { id: clean, title: In-sync replicas only, set: { system.broker.unclean_election: false } }

knobs:
  - { path: system.broker.lag_max, label: Maximum replica lag, values: [500ms, 2s, 30s] }

expect:
  - { invariants: all, variant: clean }
  - { metric: lost_messages, of: mailer, at_least: 20, variant: unclean }
  - { metric: lost_messages, of: mailer, is: 0, variant: clean }
  - { metric: goodput, of: shop, during: 11s..14s, variant: clean, at_most: 0.6 times unclean }
accept: [leader outages at broker]
