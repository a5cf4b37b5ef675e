orrery: 1
title: A Redis master returns from a minority
run_for: 20s
network: { preset: lan }
system:
  user: { kind: client, arrivals: poisson rate=20/s, mix: { put: 100% }, calls: { router: { timeout: 1s } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 100ms } } }
  shard: { kind: shard, count: 3, hand_over: redis, node_timeout: 3s, directory: directory }
  directory: { kind: shard-directory, shards: shard, placement: slots, chunks: 48, items: 1000 }
faults:
  - { at: 4s, pause: shard-2 and shard-3, for: 8s }
variants:
  - { id: plain }
  - { id: preset, set: { system.shard.like: redis } }
expect:
  - { event: cluster_up, of: shard-1, during: 5s..14.5s, is: 0 }
  - { event: cluster_up, of: shard-1, during: 14.5s..16s, is: 1 }
accept: [failed requests at user]
