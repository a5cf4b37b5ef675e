orrery: 1
title: My system
run_for: 10s

system:
  client: { kind: client, calls: { service: { timeout: 500ms } }, mix: { get: 50%, put: 50% } }
  service: { kind: service, workers: 16, calls: { database: { timeout: 250ms, balance: leader } } }
  database: { kind: database, count: 3, failover: { after: 500ms } }

faults:
  - { id: crash-1, at: 4s, crash: database-1, for: 2s }

expect:
  - { invariants: no-lost-writes }
