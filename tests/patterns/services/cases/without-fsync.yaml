orrery: 1
title: Without fsync, a store survives a kill but not a crash
run_for: 8s
system:
  user: { kind: client, arrivals: constant rate=100/s, keys: increasing, mix: { put: 100% }, calls: { db: { timeout: 1s } } }
  db: { kind: database, count: 1 }
faults:
  - { id: fault, at: 5s, crash: db, for: 500ms }
variants:
  - { id: synced }
  - { id: kill, set: { system.db.disk.fsync: false, faults.fault: { at: 5s, kill: db, for: 500ms } } }
  - { id: postgres, set: { system.db: { kind: database, count: 2, like: patroni, fsync: off } } }
  - { id: etcd, set: { system.db: { kind: etcd, count: 1, like: etcd-3.5, unsafe-no-fsync: true } } }
  - { id: zookeeper, set: { system.db: { kind: zookeeper, count: 1, like: zookeeper, forceSync: no } } }
expect:
  - { metric: data_lost, is: 0, variant: synced }
  - { metric: data_lost, is: 0, variant: kill }
  - { metric: data_lost, at_least: 1, variant: postgres }
  - { metric: data_lost, at_least: 1, variant: etcd }
  - { metric: data_lost, at_least: 1, variant: zookeeper }
accept: [failed requests, leader outages, violations]
