orrery: 2
title: Accounts move from a database into an event store or shards, or back
run_for: 8s
system:
  user: { kind: client, mix: { get: 50%, deposit: 50% }, value: 10, keys: uniform items=50,
          calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  capture: { kind: change-capture }
  migration: { kind: migration, plan: "50%, primary", guards: { good: 1, bad: 100, requests: 1, errors: 100% } }
  old: { kind: database, data: accounts }
  new: { kind: command-handler, data: accounts }
  ledger: { kind: event-store }
faults: [{ at: 7s, stop: user }]
variants:
  - { id: events, title: Into an event store }
  - id: back
    title: Out of an event store
    set: { system.old: { kind: command-handler, data: accounts }, system.new: { kind: database, data: accounts } }
  - id: shards
    title: Into shards
    set:
      system.new: { kind: shard-router, calls: { ledger: { timeout: 300ms } } }
      system.ledger: { kind: shard, count: 2, data: accounts, deduplicate: true }
      system.map: { kind: shard-directory, shards: ledger, chunks: 4, items: 0 }
expect:
  - { invariants: all }
  - { event: passed_to_new, of: facade, at_least: 1 }
