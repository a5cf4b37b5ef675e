orrery: 2
title: "Push delivery: a burst overloads the subscriber, unlike pull"
patterns: [publish-subscribe]
terms: [push delivery, pull delivery]
story: >
  Cloud Pub/Sub offers push delivery, where the topic sets the pace, and pull delivery, where the subscriber does.
  Every ten seconds a publisher (camera) sends 400 messages to a topic (pictures). The subscriber (resizer) processes
  50 per second. With push, the topic sends more and more messages at once, so they queue at the subscriber. Any
  message not acknowledged within one second is sent again, and each such failure pauses the subscription briefly.
  With pull, the subscriber holds at most ten messages and processes each once.
result: >
  The resizer processed {push: reprocessed of resizer} duplicates with push delivery, and
  {pull: reprocessed of resizer} with pull delivery.
run_for: 40s
network: { preset: lan }

system:
  camera:
    kind: publisher
    publishes_to: pictures
    arrivals: burst rate=10000/s size=400 every=10s
    keys: uniform items=1000
  pictures: { kind: topic }
  resizer:
    kind: subscriber
    subscribes_to: pictures
    service_time: 20ms
    max_in_flight: 10
    ack_deadline: 1s                   # Cloud Pub/Sub's minimum: 10 s

variants:
  - { id: push, title: Push, set: { system.resizer.delivery: push } }
  - { id: pull, title: Pull, set: { system.resizer.delivery: pull } }

knobs:
  - { path: system.resizer.ack_deadline, label: Acknowledgement deadline, values: [500ms, 1s, 5s, 20s] }

expect:
  - { invariants: all }
  - { metric: reprocessed, of: resizer, at_least: 10, variant: push }
  - { metric: reprocessed, of: resizer, is: 0, variant: pull }
