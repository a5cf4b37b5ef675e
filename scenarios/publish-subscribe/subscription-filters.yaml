orrery: 2
title: "Subscription filter: each service receives only the events it needs"
patterns: [publish-subscribe]
terms: [subscription filter, message attribute, backlog]
story: >
  A subscription filter, as in Google Cloud Pub/Sub, makes the topic deliver only messages that match a condition. A
  shop publishes 200 events per second to one topic (events). Each has a message attribute for its type and one for
  its region. The audit service wants every event, the refunds service only refunds, and the customs service only
  orders from outside the EU. Refunds can process 50 messages per second. Without filters it receives everything, and
  its backlog grows without limit. With filters it keeps up. The topic acknowledges the other messages itself, so they
  are not lost and never wait in the backlog.
result: >
  For the refunds service, p99 delivery time was {unfiltered: p99 delivery_time of refunds} without a filter and
  {filtered: p99 delivery_time of refunds} with one. With filters, audit processed {filtered: handled of audit}
  messages, refunds {filtered: handled of refunds} and customs {filtered: handled of customs}.
run_for: 10s
network: { preset: lan }

system:
  shop:
    kind: publisher
    publishes_to: events
    arrivals: poisson rate=200/s
    attributes:
      - type=order:60%|view:35%|refund:5%
      - region=eu|us|asia
  events:
    kind: topic
  audit:
    kind: subscriber
    subscribes_to: events
  refunds:
    kind: subscriber
    subscribes_to: events
    service_time: 20ms
    filter: attributes.type = "refund"
  customs:
    kind: subscriber
    subscribes_to: events
    filter: attributes.type = "order" AND attributes.region != "eu"

variants:
  - { id: unfiltered, title: No filters, set: { system.refunds.filter: none, system.customs.filter: none } }
  - { id: filtered, title: Subscription filters, set: {} }

knobs:
  - { path: system.refunds.service_time, label: Processing time of refunds, values: [2ms, 20ms, 200ms] }

expect:
  - { invariants: all }
  - { metric: delivery_time, stat: p99, of: refunds, at_least: 5s, variant: unfiltered }
  - { metric: delivery_time, stat: p99, of: refunds, at_most: 150ms, variant: filtered }
  - { metric: handled, of: audit, at_least: 1800 }
  - { metric: handled, of: refunds, at_least: 55, at_most: 150, variant: filtered }
  - { metric: handled, of: customs, at_least: 670, at_most: 930, variant: filtered }
  - { metric: filtered_messages, of: refunds, at_least: 1700, variant: filtered }
  - { metric: lost_messages, of: refunds and customs, is: 0 }
