orrery: 1
title: A shard is added
run_for: 200ms
system:
  user: { kind: client, arrivals: poisson rate=20/s, keys: uniform items=10, mix: { get: 50%, put: 50% }, calls: { router: { timeout: 1s } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 1s } } }
  shard: { kind: shard, count: 2, directory: directory }
  directory: { kind: shard-directory, shards: shard, members: 1, placement: modulo, chunks: 4, items: 10 }
faults:
  - { at: 20ms, add-shard: shard-2 }
