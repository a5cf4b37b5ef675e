orrery: 1
title: Without fencing, a primary that is cut off goes on committing
run_for: 6s
system:
  user: { kind: client, arrivals: constant rate=30/s, keys: uniform items=10, mix: { put: 100% },
          calls: { db: { timeout: 200ms, balance: leader, retry: { max_attempts: 10, backoff: 20ms..200ms } } } }
  db: { kind: database, count: 3, failover: { after: 1s }, deduplicate: true }
faults:
  - { during: 1s..5s, partition: db-1 <-> db-2 and db-3 }
variants:
  - { id: fenced, set: {} }
  - { id: unfenced, set: { system.db.failover.fencing: false } }
expect:
  - { invariants: no-lost-writes, is: violated }
  - { metric: commits_lost, of: db, at_most: 30, variant: fenced }
  - { metric: commits_lost, of: db, at_least: 115, variant: unfenced }
  - { event: log_rewound, of: db-1, is: 1 }
accept: [leader outages at db]
