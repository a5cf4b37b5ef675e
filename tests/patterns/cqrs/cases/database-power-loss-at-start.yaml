orrery: 1
title: "All database servers lose power just after their first start"
story: >
  Some servers keep their control file and others restart blank. Nothing was committed, so one must become the primary.
run_for: 8s
system:
  user: { kind: client, arrivals: constant rate=10/s, mix: { put: 100% }, calls: { db: { timeout: 300ms, balance: leader, retry: {} } } }
  db: { kind: database, count: 3, failover: { after: 1s }, deduplicate: true }
faults:
  - { id: power-loss, at: 1ms, crash: db, for: 2s }
variants:
  - { id: automatic, set: {} }
  - { id: five-servers, set: { system.db.count: 5 } }
  - { id: manual, set: { system.db.failover.mode: manual } }
expect:
  - { metric: success_rate, of: user, during: 6s..8s, at_least: 99% }
accept: [failed requests at user, leader outages at db]
