orrery: 2
title: "Message ordering: adding partitions reorders a key's messages"
patterns: [publish-subscribe]
terms: [message ordering, partition]
story: >
  Kafka splits a topic into partitions and guarantees message ordering only within a partition. A producer (depot)
  publishes parcel updates to a broker, and six consumers (tracker) process them. Each update's key, the parcel ID,
  determines its partition. A partition has one consumer, so with three partitions only three consumers have work, and
  they fall behind. At 10 s an operator increases the partition count to six, which assigns about half of the parcels
  to a new partition. New updates for those parcels enter an empty partition and overtake older ones that still wait
  in the previous partition. If the topic has six partitions all along, the updates stay in order.
result: >
  When partitions were added, the trackers processed {grown: out_of_order of tracker} updates out of order. When all
  partitions existed from the start, the count was {ample: out_of_order of tracker}.
run_for: 25s
network: { preset: lan }

system:
  depot:
    kind: publisher
    publishes_to: broker
    arrivals: poisson rate=200/s
    keys: uniform items=300
    metadata_age: 1s                   # Kafka's default: 5 min
  broker: { kind: broker, initial_delay: 200ms }
  tracker:
    kind: consumer
    count: 6
    subscribes_to: broker
    start_from: earliest
    service_time: 18ms
    batch: 20
    metadata_age: 1s
    heartbeat: 300ms
    session: 3s

faults:
  - { id: more-lanes, at: 10s, add-partitions: broker, partitions: 6 }

variants:
  - { id: grown, title: Partitions added under load, set: { system.broker.partitions: 3 } }
  - { id: ample, title: All partitions from the start, set: { system.broker.partitions: 6, faults.more-lanes: none } }

knobs:
  - { path: system.tracker.service_time, label: Processing time, values: [5ms, 18ms, 30ms] }
  - { path: system.tracker.start_from, label: Start offset in a new partition, values: [earliest, latest] }

expect:
  - { invariants: all }
  - { metric: out_of_order, of: tracker, at_least: 10, variant: grown }
  - { metric: out_of_order, of: tracker, is: 0, variant: ample }
  - { metric: lost_messages, of: tracker, is: 0 }
