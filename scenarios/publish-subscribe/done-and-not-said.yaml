orrery: 2
title: "Redelivery: a crash loses unsent acknowledgements"
patterns: [publish-subscribe]
terms: [redelivery, acknowledgement, at-least-once]
story: >
  Cloud Pub/Sub provides at-least-once delivery: unless a subscriber confirms a message with an acknowledgement, the
  message is sent again. This is a redelivery. A publisher (bank) sends payments to a topic (payments), and three
  subscribers (teller) execute them. The subscribers delay each acknowledgement by one second, as if collecting a
  batch. At 10 s one subscriber crashes with payments executed but not yet acknowledged, and the others execute them
  again. Immediate acknowledgements make duplicates rare, but a real subscriber must still recognise and skip payments
  that were already executed.
result: >
  The tellers repeated {collected: reprocessed of teller} payments in the batched variant, and
  {at-once: reprocessed of teller} in the immediate variant.
run_for: 20s
network: { preset: lan }

system:
  bank:
    kind: publisher
    publishes_to: payments
    arrivals: poisson rate=100/s
    keys: uniform items=1000
  payments: { kind: topic }
  teller:
    kind: subscriber
    count: 3
    subscribes_to: payments
    service_time: 5ms
    ack_deadline: 2s                   # Cloud Pub/Sub's minimum: 10 s

faults:
  - { id: teller-dies, at: 10s, crash: teller-2, for: 5s }

variants:
  - { id: collected, title: Batched acknowledgements, set: { system.teller.ack_after: 1s } }
  - { id: at-once, title: Immediate acknowledgements, set: { system.teller.ack_after: 0ms } }

knobs:
  - { path: system.teller.ack_after, label: Acknowledgement delay, range: 0ms..2s }

expect:
  - { invariants: all }
  - { metric: reprocessed, of: teller, at_least: 10, variant: collected }
  - { metric: reprocessed, of: teller, at_most: 2, variant: at-once }
  - { metric: lost_messages, of: teller, is: 0 }
