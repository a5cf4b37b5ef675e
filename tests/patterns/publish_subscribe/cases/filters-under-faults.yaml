orrery: 1
title: Filtered messages are not lost, late or expired after a crash, a seek or a late subscription
run_for: 6s
system:
  shop: { kind: publisher, publishes_to: events, arrivals: poisson rate=50/s, keys: uniform items=5, attributes: [type=a|b] }
  events: { kind: topic }
  ordered: { kind: subscriber, count: 2, subscribes_to: events, ordering: true, filter: attributes.type = "a" }
  pushed: { kind: subscriber, count: 2, subscribes_to: events, subscription: own, delivery: push, filter: attributes.type != "a" }
  late: { kind: subscriber, subscribes_to: events, retention: 1s, filter: attributes.type = "c" }
  failing: { kind: subscriber, subscribes_to: events, poison_rate: 100%, max_attempts: 1, dead_letters_to: dead, filter: attributes.type = "b" }
  dead: { kind: topic }
  of-b: { kind: subscriber, subscribes_to: dead, filter: attributes.type = "b" }
faults:
  - { at: 1s, start: late }
  - { at: 2s, crash: events, for: 300ms }
  - { at: 4s, seek: ordered-1, back: 3s }
expect:
  - { invariants: all }
  - { metric: lost_messages, of: ordered and pushed and late and of-b, is: 0 }
  - { metric: handled, of: late, is: 0 }
  - { metric: filtered_messages, of: late, at_least: 230, at_most: 370 }
  - { event: expired, of: events, is: 0 }
  - { metric: lag_time, stat: max, of: pushed, at_most: 1s }
  - { metric: handled, of: of-b, at_least: 100 }
  - { metric: filtered_messages, of: of-b, is: 0 }
accept: [repeated effects at ordered, repeated effects at of-b, repeated effects at pushed]
