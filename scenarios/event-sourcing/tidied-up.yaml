orrery: 2
title: "Stream truncation: an aggregate cannot load without a snapshot"
patterns: [event-sourcing]
terms: [stream truncation, snapshot, aggregate]
story: >
  Stream truncation, as in the event store KurrentDB, frees disk space by deleting old events. But those events are
  needed to compute the state of an aggregate, an entity such as a bank account. A client (customer) deposits into
  five accounts through a command handler (bank). At 20 s an admin command deletes all but the last 30 events of
  account 3 from the event store (ledger). Without a snapshot (a saved copy of the state), the balance cannot be
  computed, and every command on that account fails. With a recent snapshot, the deleted events are not needed.
result: >
  After the truncation, {bare: success_rate of customer during tidied-up..40s} of the commands succeeded without
  snapshots and {snapshots: success_rate of customer during tidied-up..40s} with them.
run_for: 40s
network: { preset: lan }

system:
  customer: { kind: client, operation: deposit, value: 10, keys: uniform items=5, arrivals: poisson rate=30/s, calls: { bank: { timeout: 1s } } }
  bank: { kind: command-handler, store: ledger, data: accounts }
  ledger: { kind: event-store }

variants:
  - { id: bare, title: No snapshots, set: {} }
  - { id: snapshots, title: Snapshot every 10 events, set: { system.bank.snapshot_every: 10 } }

faults:
  - { id: tidied-up, at: 20s, truncate-stream: ledger, stream: 3, keep: 30 }

expect:
  - { invariants: all }
  - { event: rebuild_failed, of: any bank, after: tidied-up, within: 5s, variant: bare }
  - { metric: success_rate, of: customer, during: 21s..40s, at_most: 90%, variant: bare }
  - { metric: success_rate, of: customer, during: 21s..40s, at_least: 99.9%, variant: snapshots }
