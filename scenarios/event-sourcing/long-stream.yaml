orrery: 2
title: "Snapshots: bounding the load time of a long event stream"
patterns: [event-sourcing]
terms: [snapshot, event stream, rehydration, aggregate]
story: >
  In event sourcing, an entity (an aggregate) is loaded by replaying its events, which is called rehydration. A
  snapshot, as in Axon Framework, saves the state so that only later events need replaying. A client (customer) makes
  30 deposits a second into a single account. For each one, a command handler (bank) loads the account's event stream
  (its list of events) from the event store (ledger). Without snapshots, the load time grows with the stream. With a
  snapshot every hundred events, it stays bounded. Compare the number of events replayed per deposit (events_loaded).
result: >
  One command replayed up to {replay: max events_loaded of bank} events without snapshots, and at most
  {snapshots: max events_loaded of bank} with them.
run_for: 40s
network: { preset: lan }

system:
  customer: { kind: client, operation: deposit, value: 10, keys: uniform items=1, arrivals: poisson rate=30/s, calls: { bank: { timeout: 5s } } }
  bank: { kind: command-handler, store: ledger, data: accounts, conflicts: 100 }
  ledger: { kind: event-store }

variants:
  - { id: replay, title: Full replay, set: {} }
  - { id: snapshots, title: Snapshots, set: { system.bank.snapshot_every: 100 } }

knobs:
  - { path: system.bank.snapshot_every, label: Events between snapshots, values: [10, 100, 1000] }
  - { path: system.customer.arrivals, label: Deposit rate, values: [poisson rate=10/s, poisson rate=30/s] }

expect:
  - { invariants: all }
  - { metric: events_loaded, of: bank, stat: max, at_least: 900, variant: replay }
  - { metric: events_loaded, of: bank, stat: max, at_most: 150, variant: snapshots }
  - { metric: load_time, of: bank, stat: p99, variant: snapshots, at_most: 0.2 times replay }
