orrery: 2
title: "Backpressure: flow control for a slow subscriber"
patterns: [publish-subscribe]
terms: [backpressure, flow control, competing consumers]
story: >
  Flow control in Cloud Pub/Sub limits how many unacknowledged messages a subscriber may hold. This is backpressure: a
  busy receiver makes the sender wait. A publisher (source) sends bursts of 400 messages to a topic (jobs). Two
  workers are competing consumers: each message goes to only one of them. One worker is ten times slower than the
  other. With a limit of 1,000 messages per worker, messages queue at the slow worker while the fast one is idle. With
  a limit of two, the backlog stays in the topic and goes to whichever worker is ready.
result: >
  The p99 delivery time was {without: p99 delivery_time of worker} in the high-limit variant, and
  {with: p99 delivery_time of worker} in the low-limit variant.
run_for: 40s
network: { preset: lan }

system:
  source:
    kind: publisher
    publishes_to: jobs
    arrivals: burst rate=10000/s size=400 every=10s
    keys: uniform items=1000
  jobs: { kind: topic }
  worker:
    kind: subscriber
    count: 2
    subscribes_to: jobs
    service_time: 10ms

faults:
  - { id: slow-worker, at: 0s, slow: worker-1, what: service, factor: 10 }

variants:
  - { id: without, title: High flow control limit, set: { system.worker.max_in_flight: 1000 } }
  - { id: with, title: Low flow control limit, set: { system.worker.max_in_flight: 2 } }

knobs:
  - { path: system.worker.max_in_flight, label: Maximum outstanding messages, values: [1, 2, 10, 100, 1000] }

expect:
  - { invariants: all }
  - { metric: delivery_time, stat: p99, of: worker, variant: with, at_most: 0.4 times without }
