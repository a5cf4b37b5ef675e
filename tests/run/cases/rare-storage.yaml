orrery: 1
title: Two balancers compete, a standby needs a base backup, and a program accepts writes
run_for: 4s
system:
  shard: { kind: shard, count: 3, directory: directory }
  directory: { kind: shard-directory, shards: shard, placement: ranges, members: 2, chunks: 2, items: 1000,
               value_size: 10KiB, range_max: 1MiB, balancer: others }
  balancer: { kind: shard-balancer, count: 2, directory: directory, every: 200ms }
  user: { kind: client, arrivals: poisson rate=20/s, mix: { put: 100% }, calls: { db: { timeout: 1s, balance: leader } } }
  db: { kind: database, count: 2, deduplicate: true }
  writer: { kind: client, arrivals: poisson rate=5/s, mix: { put: 100% }, calls: { echo: { timeout: 1s } } }
  echo: { kind: program }
faults:
  - { at: 1s, add-shard: shard-3 }
  - { at: 1s, crash: db-2, for: 500ms, disk: lose }
