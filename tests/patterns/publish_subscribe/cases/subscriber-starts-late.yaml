orrery: 1
title: A subscription that exists from the start keeps messages for a late subscriber
run_for: 30s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=10/s }
  news: { kind: topic }
  default: { kind: subscriber, subscribes_to: news }
  pulled: { kind: subscriber, count: 2, subscribes_to: news, subscription: own, create_subscription: at-start }
  pushed: { kind: subscriber, subscribes_to: news, delivery: push, create_subscription: at-start }
faults:
  - { at: 10050ms, start: default }
  - { at: 10050ms, start: pulled }
  - { at: 10050ms, start: pushed }
  - { during: 5s..6s, crash: news }
expect:
  - { invariants: all }
  - { metric: data_set_aside, of: default, is: 100 }
  - { metric: handled, of: pulled, is: 598 }
  - { metric: handled, of: pushed, is: 299 }
