orrery: 1
title: The writes that a restarted master lacks are not lost while its replica can still replace it
run_for: 3s
system:
  user: { kind: client, arrivals: constant rate=20/s, keys: increasing, mix: { put: 100% }, calls: { router: { timeout: 300ms } } }
  router: { kind: shard-router, directory: directory, calls: { db: { timeout: 100ms } } }
  db: { kind: shard, count: 6, replication_factor: 2, directory: directory, hand_over: redis, node_timeout: 2s }
  directory: { kind: shard-directory, shards: db, chunks: 12, items: 0 }
faults:
  - { at: 1s, for: 300ms, crash: db-5, disk: lose }
  - { at: 1100ms, partition: db-5 <-> others of db }
variants:
  - { id: before-failover }
  - { id: after-failover, set: { run_for: 8s } }
expect:
  - data_lost == 0
  - { event: promoted, of: db, is: 0, variant: before-failover }
  - { event: promoted, of: db, is: 1, variant: after-failover }
accept: [failed requests at user]
