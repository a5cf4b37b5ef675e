orrery: 1
title: Consumers resume soon after a broker restarts, and do not spin while it is down
run_for: 9s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=20/s }
  app: { kind: publisher, publishes_to: alerts, arrivals: constant rate=20/s }
  news: { kind: broker, partitions: 2, initial_delay: 100ms }
  alerts: { kind: topic }
  worker: { kind: consumer, subscribes_to: news, start_from: earliest }
  atomic: { kind: consumer, subscribes_to: news, start_from: earliest, commit: with-results, publishes_to: results }
  results: { kind: broker }
  mailer: { kind: subscriber, subscribes_to: alerts }
faults:
  - { at: 3110ms, kill: news, for: 2s }
  - { at: 3110ms, kill: alerts, for: 2s }
expect:
  - { invariants: all }
  - { metric: handled, of: worker, during: 5s..7s, at_least: 60 }
  - { metric: handled, of: atomic, during: 5s..7s, at_least: 60 }
  - { metric: handled, of: mailer, during: 5s..7s, at_least: 60 }
  - { metric: messages_dropped, at_most: 300 }
accept: [repeated effects at mailer]
