orrery: 1
title: Writes saturate a slow database that has a standby
run_for: 5s
system:
  user: { kind: client, arrivals: poisson rate=70/s, mix: { get: 20%, put: 80% }, calls: { db: { timeout: 500ms, balance: leader } } }
  db: { kind: database, count: 2, workers: 1, service_time: 10ms }
faults:
  - { id: lag, during: 1s..5s, slow: db, factor: 2 }
expect:
  - { metric: success_rate, of: user, at_least: 99% }
