orrery: 1
title: A read model recognises a repeated message without a version
run_for: 4s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=40/s, keys: uniform items=5, idempotent: false, request_timeout: 200ms }
  news: { kind: broker, partitions: 2 }
  page: { kind: read-model, subscribes_to: news, projection: { repeated: ignored } }
  naive: { kind: read-model, subscribes_to: news }
faults:
  - { at: 1s, pause: news, for: 1s }
expect:
  - { invariants: all }
  - { invariants: no-lost-writes }
  - { invariants: view-matches-source, is: violated }
  - { metric: changes_applied, of: page, at_least: 155, at_most: 160 }
  - { metric: changes_applied, of: naive, at_least: 161 }
  - { metric: projection_lag, stat: p50, of: page, at_most: 50ms }
