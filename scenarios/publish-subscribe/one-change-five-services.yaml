orrery: 2
title: "Fan-out: five consumer groups read one topic"
patterns: [publish-subscribe]
terms: [fan-out, consumer group, producer, offset, consumer lag]
story: >
  Fan-out, as in Kafka, delivers each message to many services that the sender need not know. A producer (profile)
  publishes address changes to a topic on a broker. Five services read the topic. Each is a consumer group: one or
  more consumers that share the work. Each group keeps its own position in the topic, its offset. Two groups (search,
  mail) keep up. The third (statistics) is too slow, so its backlog, the consumer lag, grows without delaying the
  others. The fourth (billing) crashes at 8 s and catches up after six seconds offline. The fifth (fraud) starts at
  10 s and reads the topic from the beginning.
result: >
  Billing lost {lost_messages of billing} messages through its outage. The p99 delivery time for mail was
  {p99 delivery_time of mail}.
run_for: 30s
network: { preset: lan }

system:
  profile:
    kind: publisher
    publishes_to: broker
    arrivals: poisson rate=50/s
    keys: uniform items=1000
  broker: { kind: broker, partitions: 4, initial_delay: 200ms }
  search: { kind: consumer, count: 2, subscribes_to: broker, start_from: earliest, service_time: 5ms }
  mail: { kind: consumer, count: 2, subscribes_to: broker, start_from: earliest, service_time: 2ms }
  billing: { kind: consumer, subscribes_to: broker, start_from: earliest, service_time: 5ms, session: 2s, heartbeat: 300ms }
  statistics: { kind: consumer, subscribes_to: broker, start_from: earliest, service_time: 25ms }
  fraud: { kind: consumer, subscribes_to: broker, start_from: earliest, service_time: 2ms }

faults:
  - { id: billing-away, at: 8s, crash: billing, for: 6s }
  - { id: before-fraud, at: 0s, crash: fraud, for: 10s }

knobs:
  - { path: system.statistics.service_time, label: Processing time of statistics, values: [5ms, 25ms, 50ms] }

expect:
  - { invariants: all }
  - { metric: lost_messages, of: billing, is: 0 }
  - { metric: lost_messages, of: fraud, is: 0 }
  - { metric: delivery_time, stat: p99, of: mail, at_most: 500ms }
  - { metric: lag_time, stat: max, of: statistics, at_least: 1s }
accept: [repeated effects at billing]

show: { claim: p99 delivery_time of mail }
