orrery: 2
title: "Lease extension: short leases free a crashed worker's messages sooner than long ones"
patterns: [publish-subscribe]
terms: [lease extension, redelivery]
story: >
  Cloud Pub/Sub reserves, or leases, each message to one subscriber for a limited time. A subscriber that needs longer
  requests a lease extension. A publisher (studio) sends films to a topic (films), and three subscribers (encoder)
  process them; one film in ten takes 20 s. At 60 s two subscribers crash, and redelivery of their films must wait
  until the leases expire. With fixed one-second extensions, that takes at most a second. The Pub/Sub client libraries
  use adaptive extensions instead: each lasts as long as the 99th percentile of past processing times. The films then
  wait up to 20 s.
result: >
  With fixed extensions, the topic took up to {deadline: max abandoned_time of encoder} to requeue a film after the
  crash. With adaptive extensions it took up to {learned: max abandoned_time of encoder}.
run_for: 100s
network: { preset: lan }

system:
  studio:
    kind: publisher
    publishes_to: films
    arrivals: poisson rate=7/s
    keys: uniform items=1000
  films: { kind: topic }
  encoder:
    kind: subscriber
    count: 3
    subscribes_to: films
    service_time: { mixture: [{ weight: 90%, of: 200ms }, { weight: 10%, of: 20s }] }
    workers: 12
    max_in_flight: 14
    ack_deadline: 1s                   # Cloud Pub/Sub's minimum: 10 s

faults:
  - { id: encoders-die, at: 60s, crash: encoder-2 and encoder-3 }

variants:
  - { id: deadline, title: Short fixed leases, set: { system.encoder.extension_max: 1s } }
  - { id: learned, title: Long adaptive leases, set: { system.encoder.extension_max: 10min } }

knobs:
  - { path: system.encoder.extension_max, label: Maximum extension, values: [1s, 2s, 10s, 10min] }

expect:
  - { invariants: all }
  - { metric: abandoned_time, stat: max, of: encoder, at_most: 2s, variant: deadline }
  - { metric: abandoned_time, stat: max, of: encoder, at_least: 8s, variant: learned }
