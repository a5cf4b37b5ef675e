orrery: 1
title: A primary needs its configuration store, and not its standbys
run_for: 30s
system:
  app:
    kind: client
    arrivals: closed think=100ms
    mix: { put: 100% }
    calls: { db: { balance: leader, timeout: 300ms, retry: { max_attempts: 1000, backoff: 50ms..50ms } } }
  db: { kind: database, count: 3, failover: { arbiter: store, store: dcs, after: 6s }, deduplicate: true }
  dcs: { kind: etcd, count: 3 }
variants:
  - { id: minority-down, set: { faults: [{ at: 5s, crash: leader of dcs }] } }
  - { id: majority-down, set: { faults: [{ at: 5s, crash: dcs-1 and dcs-2, for: 12s }] } }
  - { id: cut-from-store, set: { faults: [{ at: 5s, partition: db-1 <-> dcs }] } }
  - { id: cut-from-standbys, set: { faults: [{ at: 5s, partition: db-1 <-> db-2 and db-3 }] } }
  - { id: restarted, set: { faults: [{ at: 5s, kill: db-1, for: 1s }] } }
  - { id: switchover, set: { faults: [{ at: 5s, switchover: db-1, to: db-3 }] } }
  - { id: built-in-isolated, set: { system.db.failover.store: none, faults: [{ at: 5s, isolate: db-1 }] } }
expect:
  - { invariants: all }
  - { metric: operations, of: app, during: 25s..30s, at_least: 40 }
  - { metric: standby_promotions, of: db, is: 0, variant: minority-down }
  - { state: role, of: each db, during: 9.2s..17s, is: standby, variant: majority-down }
  - { state: role, of: db-1, during: 9.2s..30s, is: standby, variant: cut-from-store }
  - { metric: standby_promotions, of: db, is: 0, variant: cut-from-standbys }
  - { state: role, of: db-1, during: 7s..30s, is: primary, variant: restarted }
  - { state: role, of: db-3, during: 6s..30s, is: primary, variant: switchover }
  - { state: role, of: db-1, during: 9.2s..30s, is: standby, variant: built-in-isolated }
accept: [leader outages at dcs]
