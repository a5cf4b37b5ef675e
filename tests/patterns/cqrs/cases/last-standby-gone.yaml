# After multigres/multigres #695.
orrery: 1
title: "Synchronous commit: writes stall when the last standby is removed"
story: >
  A PostgreSQL primary (db-1) waits for any one standby, so a scale-down that removes both standbys stalls every write
  until one returns. Writes continue if one standby remains.
run_for: 14s
network: { preset: lan }
system:
  app:
    kind: client
    arrivals: constant rate=10/s
    mix: { put: 100% }
    calls: { db: { timeout: 20s, balance: leader } }
  db: { kind: database, count: 3, commit: synchronous, synchronous_standbys: 1, failover: { mode: manual } }
faults:
  - { id: scale-down, at: 2s, stop: db-2 and db-3, for: 8s }
variants:
  - { id: none-left, title: No standby remains, set: {} }
  - { id: one-left, title: One standby remains, set: { faults.scale-down.stop: db-3 } }
expect:
  - { invariants: all }
  - { metric: throughput, of: app, during: 2.5s..10s, is: 0/s, variant: none-left }
  - { metric: latency, stat: max, of: app, at_least: 7.5s, variant: none-left }
  - { metric: success_rate, of: app, is: 100% }
  - { metric: latency, stat: max, of: app, during: 12s..14s, at_most: 50ms }
  - { metric: latency, stat: max, of: app, at_most: 50ms, variant: one-left }
accept: [leader outages at db]
