orrery: 1
title: A view that ignores old versions still misses an increment that is never published
run_for: 6s
system:
  user: { kind: client, arrivals: constant rate=30/s, keys: uniform items=3, mix: { add: 100% }, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, data: key-value, workers: 8, calls: { bus: { timeout: 100ms, when: after-commit } } }
  bus: { kind: broker }
  view: { kind: read-model, subscribes_to: bus, projection: { repeated: ignored } }
faults:
  - { at: 2s, crash: bus, for: 500ms }
expect:
  - { invariants: view-matches-source, is: violated }
  - { invariants: no-lost-writes, is: violated }
accept: [half-done operations at shop, failed requests at user]
