orrery: 2
title: "Message replay: a subscription seeks to an earlier time"
patterns: [publish-subscribe]
terms: [message replay, subscription]
story: >
  Cloud Pub/Sub supports message replay if acknowledged messages are retained: a subscription can seek (rewind) to an
  earlier time and receive its messages again. A publisher (shop) sends orders to a topic (orders), and two
  subscribers (invoicing) create the invoices. Suppose that a bug, which is not simulated, has produced wrong invoices
  since 10 s. At 20 s an operator rewinds the subscription by ten seconds. The topic redelivers every order from that
  period, including any that were processed correctly. The subscribers must therefore be idempotent: processing an
  order twice must have the same effect as processing it once.
result: >
  The invoicing subscribers processed {reprocessed of invoicing} orders a second time.
run_for: 30s
network: { preset: lan }

system:
  shop:
    kind: publisher
    publishes_to: orders
    arrivals: poisson rate=50/s
    keys: uniform items=1000
  orders: { kind: topic }
  invoicing: { kind: subscriber, count: 2, subscribes_to: orders, service_time: 5ms }

faults:
  - { id: goes-back, at: 20s, seek: invoicing, back: 10s }

knobs:
  - { path: faults.goes-back.back, label: Seek back by, range: 1s..20s }

expect:
  - { invariants: all }
  - { metric: reprocessed, of: invoicing, at_least: 300 }
  - { metric: lost_messages, of: invoicing, is: 0 }
