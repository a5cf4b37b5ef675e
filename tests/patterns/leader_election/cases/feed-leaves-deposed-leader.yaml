orrery: 1
title: A reader leaves a leader that is cut off from its followers
run_for: 6s
system:
  user:
    kind: client
    arrivals: poisson rate=80/s
    keys: uniform items=12
    mix: { deposit: 100% }
    value: 10
    calls: { store: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 20, backoff: 10ms..50ms } } }
  store: { kind: raft, count: 3, data: accounts, snapshot_after: 30, deduplicate: true }
  page: { kind: read-model, subscribes_to: store }
faults:
  - { at: 1500ms, partition: leader of store <-> others of store, for: 4s }
expect:
  - { invariants: all }
  - { invariants: no-lost-writes }
  - { event: projected, of: page, during: 3s..5s, at_least: 100 }
