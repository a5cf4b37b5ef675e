orrery: 2
title: "Producer acks: a leader failover loses acknowledged messages"
patterns: [publish-subscribe, leader-election]
terms: [producer acks, in-sync replicas, partition leader]
story: >
  Kafka's producer acks setting determines which replicas must store a message before it is acknowledged. Two
  producers (shop) publish orders to three brokers, and two consumers (mailer) read them. Each partition (part of the
  topic) is stored on all three brokers. One broker, the partition leader, accepts that partition's writes. From 5 s
  to 10 s, broker-1, a partition leader, can reach its clients but not the other brokers or the controllers, which
  choose new leaders. With acks=1, broker-1 keeps acknowledging orders on its own, and discards them when the network
  heals, because the new leaders lack them. With acks=all it must wait for all in-sync replicas (those considered up
  to date), so the producers time out and retry at the new leaders.
result: >
  The mailers lost {leader: lost_messages of mailer} acknowledged orders with acks=1, and {all: lost_messages of mailer}
  with acks=all.
run_for: 20s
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
    min_in_sync: 2
    heartbeat: 200ms
    session: 1s                        # Kafka's default: 9 s
    initial_delay: 200ms
    calls: { controller: { timeout: 200ms, balance: leader } }
  mailer:
    kind: consumer
    count: 2
    subscribes_to: broker
    start_from: earliest
    service_time: 2ms
    request_timeout: 1s
    heartbeat: 500ms
    session: 5s

faults:
  - { id: cut-off, during: 5s..10s, partition: broker-1 <-> others of broker }
  - { id: from-controller, during: 5s..10s, partition: broker-1 <-> controller }

variants:
  - { id: leader, title: Leader only (acks=1), set: { system.shop.acks: leader } }
  - { id: all, title: All in-sync replicas (acks=all), set: { system.shop.acks: all } }

knobs:
  - { path: system.broker.session, label: Broker session timeout, range: 500ms..9s }
  - { path: system.broker.min_in_sync, label: Minimum in-sync replicas, values: [1, 2, 3] }

expect:
  - { invariants: all }
  - { metric: lost_messages, of: mailer, at_least: 10, variant: leader }
  - { metric: lost_messages, of: mailer, is: 0, variant: all }
  - { event: partition_led, of: any broker, after: cut-off, within: 3s }
