orrery: 2
title: "Publish-subscribe: billing and shipping read a shop's orders"
patterns: [publish-subscribe]
story: >
  A shop publishes a message for each order. The consumer groups billing and shipping each read all of them.
run_for: 12s
network: { preset: lan }

system:
  shop:
    kind: publisher
    publishes_to: broker
    arrivals: closed think=uniform 600ms..1400ms
    keys: uniform items=3
  broker: { kind: broker, partitions: 1, initial_delay: 100ms }
  billing: { kind: consumer, subscribes_to: broker, start_from: earliest, service_time: 50ms }
  shipping:
    kind: consumer
    subscribes_to: broker
    start_from: earliest
    service_time: 300ms
    session: 2s
    heartbeat: 500ms

expect:
  - { invariants: all }

show: { layout: layers }
