orrery: 1
title: A subscriber that stops gracefully returns its messages at once
run_for: 8s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: burst rate=10000/s size=20 every=1s }
  news: { kind: topic }
  pulled: { kind: subscriber, count: 2, subscribes_to: news, service_time: 30ms, ack_after: 500ms }
  pushed: { kind: subscriber, count: 2, subscribes_to: news, service_time: 30ms, delivery: push }
  ordered: { kind: subscriber, count: 2, subscribes_to: news, service_time: 30ms, ordering: true, exactly_once: true }
faults:
  - { at: 3100ms, stop: pulled-1, for: 3s }
  - { at: 3100ms, stop: pushed-1, for: 3s }
  - { at: 3100ms, stop: ordered-1, for: 3s }
expect:
  - { invariants: all }
  - { metric: delivery_time, stat: max, of: pulled, at_most: 800ms }
  - { metric: reprocessed, of: pulled, is: 0 }
  - { metric: delivery_time, stat: max, of: pushed, at_most: 800ms }
  - { metric: reprocessed, of: pushed, is: 0 }
  - { metric: delivery_time, stat: max, of: ordered, at_most: 800ms }
  - { metric: reprocessed, of: ordered, is: 0 }
