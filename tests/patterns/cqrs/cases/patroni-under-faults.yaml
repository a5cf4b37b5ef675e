orrery: 1
title: Under Patroni with synchronous mode, random faults lose no write
run_for: 45s
system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=5/s
    keys: uniform items=10
    mix: { get: 50%, put: 50% }
    calls: { db: { timeout: 300ms, balance: leader, retry: { max_attempts: 4 } } }
  db: { kind: database, count: 3, like: patroni, ttl: 3, loop_wait: 1, retry_timeout: 1, use_slots: false, synchronous_mode: true, synchronous_mode_strict: true, deduplicate: true }
  dcs: { kind: etcd, count: 3, like: etcd-3.5 }
nemesis: { of: db, during: 2s..25s }
variants:
  - { id: strict, set: {} }
  - { id: not-strict, set: { system.db.synchronous_mode_strict: false, system.db.synchronous_node_count: 2 } }
  - { id: etcd, set: { system.db.failover.store: dcs, nemesis.of: db and dcs } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 40s..45s, is: 100% }
accept: [failed requests at user]
