orrery: 1
title: A short partition moves the primary to the other coast
run_for: 90s
network: { preset: wan, regions: [us-east, us-west, eu-west] }
system:
  user: { kind: client, on: [us-east], arrivals: poisson rate=20/s, keys: increasing, mix: { put: 100% }, calls: { db: { timeout: 1s, balance: leader, retry: { max_attempts: 3 } } } }
  arbiter: { kind: etcd, count: 3, like: etcd-3.5, on: [us-east, us-west, eu-west] }
  db: { kind: database, count: 4, on: [us-east, us-west], failover: { arbiter: store, store: arbiter, after: 10s, fencing: false }, deduplicate: true }
faults:
  - { at: 15s, isolate: zone us-east, for: 43s }
variants:
  - { id: reported }
  - { id: fixed, set: { system.db.failover.exclude: us-west } }
expect:
  - { invariants: no-lost-writes, is: violated, variant: reported }
  - { metric: data_lost, of: db, at_least: 700, variant: reported }
  - { metric: latency, stat: p50, of: user, during: 75s..90s, at_least: 60ms, variant: reported }
  - { invariants: all, variant: fixed }
  - { metric: standby_promotions, of: db, is: 0, variant: fixed }
  - { metric: latency, stat: p50, of: user, during: 75s..90s, at_most: 5ms, variant: fixed }
accept: [leader outages at db]
