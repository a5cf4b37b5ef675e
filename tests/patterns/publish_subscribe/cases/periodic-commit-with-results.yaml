orrery: 1
title: "commit_every on a consumer that publishes"
run_for: 10s
system:
  shop: { kind: publisher, publishes_to: bus/orders, arrivals: constant rate=20/s }
  bus: { kind: broker, topics: [orders, mails], initial_delay: 100ms }
  mailer: { kind: consumer, subscribes_to: bus/orders, publishes_to: bus/mails, start_from: earliest, commit_every: 5s }
expect:
  - { invariants: all }
  - { event: offset_committed, of: bus, at_least: 1, at_most: 2 }
  - { metric: handled, of: mailer, at_least: 195 }
