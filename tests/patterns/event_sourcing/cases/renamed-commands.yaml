orrery: 1
title: Commands are counted right when calls rename or repeat them and groups share a store
run_for: 4s
system:
  user: { kind: client, operation: withdraw, value: 5, keys: uniform items=20, arrivals: constant rate=20/s, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, calls: { bank: { timeout: 500ms, operation: deposit, times: 2 } } }
  auditor: { kind: client, operation: deposit, keys: uniform items=20, arrivals: constant rate=20/s, calls: { desk: { timeout: 1s } } }
  desk: { kind: service, calls: { office: { timeout: 500ms, operation: get } } }
  bank: { kind: command-handler, store: journal }
  office: { kind: command-handler, store: journal }
  journal: { kind: event-store }
expect:
  - { invariants: all }
  - { metric: events_stored, of: journal, at_least: 150 }
