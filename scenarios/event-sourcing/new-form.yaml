orrery: 2
title: "Snapshot invalidation: an upgrade forces full replays"
patterns: [event-sourcing]
terms: [snapshot invalidation, snapshot]
story: >
  A snapshot saves an entity's state so that its earlier events need not be replayed. Changing the state's schema
  makes existing snapshots unusable, as in Axon Framework. This is snapshot invalidation. A client (customer) makes
  deposits through three command handlers (bank), which save a snapshot to the event store (ledger) every 50 events.
  At 30 s an upgrade changes the schema, so each account must be replayed from its first event. A rolling upgrade
  updates one handler at a time. Old and new handlers keep overwriting each other's snapshots, so full replays recur
  until the last handler is upgraded. If the store deletes the events that a snapshot covers, no account can be loaded
  after the upgrade.
result: >
  One command replayed at most {at-once: max events_loaded of bank during 10s..30s} events before the upgrade and up
  to {at-once: max events_loaded of bank during 30s..60s} after it. With old events deleted,
  {removed: success_rate of customer during 31s..60s} of the later commands succeeded.
run_for: 60s
network: { preset: lan }

system:
  customer: { kind: client, operation: deposit, value: 10, keys: uniform items=5, arrivals: poisson rate=60/s, calls: { bank: { timeout: 2s } } }
  bank: { kind: command-handler, count: 3, store: ledger, data: accounts, snapshot_every: 50 }
  ledger: { kind: event-store, read_time: 50us }

variants:
  - { id: at-once, title: Upgrade all handlers together, set: { faults.second.at: 30s, faults.third.at: 30s } }
  - { id: one-by-one, title: Rolling upgrade, set: {} }
  - { id: removed, title: Old events deleted, set: { system.ledger.history: since-snapshot, faults.second.at: 30s, faults.third.at: 30s } }

faults:
  - { id: update, at: 30s, upgrade: bank-1 }
  - { id: second, at: 40s, upgrade: bank-2 }
  - { id: third, at: 50s, upgrade: bank-3 }

expect:
  - { invariants: all }
  - { metric: events_loaded, of: bank, stat: max, during: 10s..30s, at_most: 80 }
  - { metric: events_loaded, of: bank, stat: max, during: 30s..60s, at_least: 250, variant: at-once }
  - { metric: success_rate, of: customer, during: 31s..60s, at_most: 50%, variant: removed }
