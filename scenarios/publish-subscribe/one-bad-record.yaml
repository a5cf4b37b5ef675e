orrery: 2
title: "Head-of-line blocking: a poison message stalls a consumer"
patterns: [publish-subscribe]
terms: [head-of-line blocking, poison message, dead-letter topic]
story: >
  A Kafka consumer processes messages in order, so a poison message, one that always fails, holds up all later ones.
  This is head-of-line blocking. A producer (shop) publishes to a topic (orders), and two consumers (biller) each read
  half of it. Orders from 0.2% of customers can never be parsed. A consumer that retries such an order forever
  processes nothing else. In the second variant it gives up after five attempts and continues. It moves the order to a
  dead-letter topic (unreadable), which collects failed messages. A separate consumer (clerk) reads that topic.
result: >
  From 50 s to 60 s the billers processed {for-ever: handled of biller during 50s..60s} orders with unlimited retries,
  and {put-aside: handled of biller during 50s..60s} with a dead-letter topic. The clerk processed
  {put-aside: handled of clerk} dead letters in total.
run_for: 60s
network: { preset: lan }

system:
  shop: { kind: publisher, publishes_to: orders, arrivals: poisson rate=100/s, keys: uniform items=5000 }
  orders: { kind: broker, partitions: 4, initial_delay: 200ms }
  biller: { kind: consumer, count: 2, subscribes_to: orders, start_from: earliest, service_time: 2ms, poison_rate: 0.2%, retry_backoff: 20ms..100ms }
  unreadable: { kind: broker, initial_delay: 200ms }
  clerk: { kind: consumer, subscribes_to: unreadable, start_from: earliest, service_time: 500ms }

variants:
  - { id: for-ever, title: Unlimited retries, set: {} }
  - { id: put-aside, title: Dead-letter topic, set: { system.biller.max_attempts: 5, system.biller.dead_letters_to: unreadable } }

knobs:
  - { path: system.biller.poison_rate, label: Poison rate, values: [0%, 0.2%, 1%] }
  - { path: system.biller.max_attempts, label: Maximum attempts, values: [1, 5, 10] }

expect:
  - { invariants: all }
  - { metric: handled, of: biller, during: 50s..60s, variant: put-aside, at_least: 700 }
  - { metric: handled, of: biller, during: 50s..60s, variant: for-ever, at_most: 0.6 times put-aside }
  - { metric: handled, of: clerk, variant: put-aside, at_least: 1 }
