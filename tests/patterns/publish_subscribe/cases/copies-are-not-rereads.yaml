orrery: 1
title: A relay's duplicates do not break the delivery guarantee of a consumer
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=20/s, keys: uniform items=5, operation: put, calls: { store: { timeout: 500ms } } }
  store: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  relay: { kind: relay, subscribes_to: store, reads: capture, commit_every: 1h, publishes_to: news }
  news: { kind: broker, topics: [orders, bills], initial_delay: 100ms }
  mailer: { kind: consumer, subscribes_to: news, start_from: earliest, commit: before }
  biller: { kind: consumer, subscribes_to: news/orders, start_from: earliest, commit: with-results, publishes_to: news/bills }
faults:
  - { at: 2s, kill: relay, for: 200ms }
expect:
  - { invariants: all }
  - { metric: reprocessed, of: mailer, at_least: 35 }
  - { metric: reprocessed, of: biller, at_least: 35 }
