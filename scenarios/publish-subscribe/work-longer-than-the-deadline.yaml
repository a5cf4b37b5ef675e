orrery: 2
title: "Acknowledgement deadline: slow messages are processed again"
patterns: [publish-subscribe]
terms: [acknowledgement deadline, visibility timeout, lease extension]
story: >
  Cloud Pub/Sub redelivers a message unless the subscriber confirms it within a time limit, the acknowledgement
  deadline. Amazon SQS calls this limit the visibility timeout. A publisher (studio) sends films to a topic (films),
  and three subscribers (encoder) must encode and acknowledge each film within one second. Encoding takes 600 ms on
  average, so some films miss the deadline and are redelivered while still being encoded. The duplicates delay other
  films. With lease extension, a subscriber keeps extending the deadline while it works, and each film is encoded
  once.
result: >
  The encoders processed {fixed: reprocessed of encoder} duplicates with a fixed deadline, and
  {extended: reprocessed of encoder} with lease extension.
run_for: 60s
network: { preset: lan }

system:
  studio:
    kind: publisher
    publishes_to: films
    arrivals: poisson rate=2/s
    keys: uniform items=1000
  films: { kind: topic }
  encoder:
    kind: subscriber
    count: 3
    subscribes_to: films
    service_time: exponential mean=600ms
    max_in_flight: 1
    ack_deadline: 1s                   # Cloud Pub/Sub's minimum: 10 s

variants:
  - { id: fixed, title: Fixed deadline, set: { system.encoder.max_lease: 0ms } }
  - { id: extended, title: Lease extension, set: { system.encoder.max_lease: 60min } }

knobs:
  - { path: system.encoder.ack_deadline, label: Acknowledgement deadline, range: 500ms..10s }
  - { path: system.encoder.service_time, label: Processing time, values: [exponential mean=200ms, exponential mean=600ms, exponential mean=1s] }

expect:
  - { invariants: all }
  - { metric: reprocessed, of: encoder, at_least: 5, variant: fixed }
  - { metric: reprocessed, of: encoder, is: 0, variant: extended }
