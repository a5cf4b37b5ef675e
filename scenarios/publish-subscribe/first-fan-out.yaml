orrery: 2
title: "Fan-out: two consumer groups read one topic at their own pace"
patterns: [publish-subscribe]
terms: [fan-out, consumer group, topic, offset, consumer lag]
story: >
  In publish-subscribe, as in Kafka, a publisher appends messages to a topic without knowing who reads them. Two
  consumer groups (billing, shipping) each receive every message, which is called fan-out. Each group has its own
  offset, the position of the next message that it reads. Shipping crashes at 4 s. Its consumer lag grows, while the
  publisher and billing continue. After its restart at 8 s, it resumes from its offset and catches up.
result: >
  Billing processed {handled of billing} messages and shipping {handled of shipping}. The crash
  lost none.
run_for: 12400ms
network: { preset: lan }

system:
  publisher:
    kind: publisher
    publishes_to: broker
    arrivals: constant rate=1.5/s
    keys: increasing
  broker:
    kind: broker
    partitions: 2
    initial_delay: 100ms
  billing:
    kind: consumer
    subscribes_to: broker
    start_from: earliest
    service_time: 50ms
  shipping:
    kind: consumer
    subscribes_to: broker
    start_from: earliest
    service_time: 250ms
    session: 2s                        # Kafka's default: 45 s
    heartbeat: 500ms

faults:
  - { id: shipping-crashes, at: 4s, crash: shipping, for: 4s }

expect:
  - { invariants: all }
  - { metric: handled, of: billing, during: 4s..8s, at_least: 5 }
  - { metric: handled, of: shipping, during: 4s..8s, is: 0 }
  - { metric: handled, of: shipping, at_least: 17 }
  - { metric: lost_messages, of: shipping, is: 0 }

show: { layout: layers, slow_motion: [fault] }
