orrery: 1
title: A consumer that stops gracefully neither repeats nor loses a message
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=40/s }
  news: { kind: broker, partitions: 4, initial_delay: 100ms }
  periodic: { kind: consumer, count: 2, subscribes_to: news, start_from: earliest, service_time: 20ms, heartbeat: 200ms, commit_every: 5s }
  early: { kind: consumer, count: 2, subscribes_to: news, start_from: earliest, service_time: 20ms, heartbeat: 200ms, commit: before }
  atomic: { kind: consumer, count: 2, subscribes_to: news, start_from: earliest, service_time: 20ms, heartbeat: 200ms, commit: with-results, publishes_to: results }
  forwarding: { kind: consumer, count: 2, subscribes_to: news, start_from: earliest, service_time: 20ms, heartbeat: 200ms, assignor: cooperative-sticky, publishes_to: copies }
  results: { kind: broker, initial_delay: 100ms }
  copies: { kind: topic }
faults:
  - { at: 3010ms, stop: periodic-1, for: 5s }
  - { at: 3010ms, stop: early-1, for: 5s }
  - { at: 3010ms, stop: atomic-1, for: 5s }
  - { at: 3010ms, stop: forwarding-1, for: 5s }
expect:
  - { invariants: all }
  - { event: member_evicted, of: news, is: 0 }
  - { metric: handled, of: periodic, during: 4s..7s, at_least: 110 }
  - { metric: reprocessed, of: periodic, is: 0 }
  - { metric: lost_messages, of: periodic, is: 0 }
  - { metric: handled, of: early, during: 4s..7s, at_least: 110 }
  - { metric: reprocessed, of: early, is: 0 }
  - { metric: lost_messages, of: early, is: 0 }
  - { metric: handled, of: atomic, during: 4s..7s, at_least: 110 }
  - { metric: reprocessed, of: atomic, is: 0 }
  - { metric: lost_messages, of: atomic, is: 0 }
  - { metric: handled, of: forwarding, during: 4s..7s, at_least: 110 }
  - { metric: reprocessed, of: forwarding, is: 0 }
  - { metric: lost_messages, of: forwarding, is: 0 }
