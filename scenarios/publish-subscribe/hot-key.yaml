orrery: 2
title: "Hot partition: one key causes consumer lag"
patterns: [publish-subscribe]
terms: [hot partition, consumer lag, partition key, partition]
story: >
  Kafka splits a topic into partitions and sends all messages with the same partition key to the same one. A very
  frequent key therefore creates a hot partition, which receives far more messages than the others. A producer (shop)
  publishes orders to six partitions on a broker, and six consumers (packer) read one partition each. With the
  customer as the key, one customer accounts for half of all orders. The backlog in that customer's partition, the
  consumer lag, grows steadily while the other five consumers have spare capacity. A key that combines customer and
  warehouse spreads the load evenly. However, one customer's orders then stay in sequence only within each warehouse.
result: >
  Orders waited up to {by-customer: max lag_time of packer} when keyed by customer, and
  {by-warehouse: max lag_time of packer} when keyed by customer and warehouse.
run_for: 30s
network: { preset: lan }

system:
  shop:
    kind: publisher
    publishes_to: broker
    arrivals: poisson rate=200/s
  broker: { kind: broker, partitions: 6, initial_delay: 200ms }
  packer:
    kind: consumer
    count: 6
    subscribes_to: broker
    start_from: earliest
    service_time: 15ms
    batch: 20

variants:
  - { id: by-customer, title: Keyed by customer, set: { system.shop.keys: hot-spot items=1000 hot=0.1% load=50% } }
  - { id: by-warehouse, title: Keyed by customer and warehouse, set: { system.shop.keys: uniform items=5000 } }

knobs:
  - { path: system.broker.partitions, label: Partitions, values: [6, 12, 60] }

expect:
  - { invariants: all }
  - { metric: lag_time, stat: max, of: packer, at_least: 5s, variant: by-customer }
  - { metric: lag_time, stat: max, of: packer, at_most: 2s, variant: by-warehouse }
