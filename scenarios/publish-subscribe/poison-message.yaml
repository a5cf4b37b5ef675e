orrery: 2
title: "Dead-letter queue: setting poison messages aside frees subscribers"
patterns: [publish-subscribe]
terms: [dead-letter queue, poison message, negative acknowledgement]
story: >
  A dead-letter queue, as in Cloud Pub/Sub or Amazon SQS, collects poison messages, which fail on every attempt. A
  publisher (shop) sends orders to a topic (orders), and three subscribers (packer) process them. About 2% of the
  orders have an invalid address. A subscriber reports each failure with a negative acknowledgement, and the topic
  redelivers the order immediately. Without an attempt limit these orders accumulate until the subscribers process
  little else. With a limit of five attempts they move to a dead-letter queue (unpackable), which a separate
  subscriber (clerk) reads.
result: >
  From 50 s to 60 s the packers completed {for-ever: handled of packer during 50s..60s} orders with unlimited
  redelivery, and {put-aside: handled of packer during 50s..60s} with a dead-letter queue. The clerk processed
  {put-aside: handled of clerk} dead letters in total.
run_for: 60s
network: { preset: lan }

system:
  shop:
    kind: publisher
    publishes_to: orders
    arrivals: poisson rate=100/s
    keys: uniform items=10000
  orders: { kind: topic }
  packer:
    kind: subscriber
    count: 3
    subscribes_to: orders
    service_time: 20ms
    max_in_flight: 10
    poison_rate: 2%
  unpackable: { kind: topic }
  clerk: { kind: subscriber, subscribes_to: unpackable, service_time: 250ms }

variants:
  - { id: for-ever, title: Unlimited redelivery, set: { system.packer.max_attempts: 0 } }
  - { id: put-aside, title: Dead-letter queue, set: { system.packer.max_attempts: 5, system.packer.dead_letters_to: unpackable } }

knobs:
  - { path: system.packer.poison_rate, label: Poison rate, range: 0%..10% }
  - { path: system.packer.retry_backoff, label: Retry backoff, values: [0ms..0ms, 100ms..1s, 1s..60s] }

expect:
  - { invariants: all }
  - { metric: handled, of: packer, during: 50s..60s, variant: put-aside, at_least: 2 times for-ever }
  - { event: dead_lettered, of: any orders, after: 0s, within: 20s, variant: put-aside }
  - { metric: handled, of: clerk, at_least: 20, variant: put-aside }
