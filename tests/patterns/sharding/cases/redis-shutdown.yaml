orrery: 1
title: A Redis master waits for its replica before it exits
run_for: 14s
system:
  user: { kind: client, arrivals: closed think=100ms, keys: uniform items=1, mix: { put: 100% }, calls: { router: { timeout: 1s } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 100ms } } }
  shard: { kind: shard, count: 9, hand_over: redis, replication_factor: 3, node_timeout: 500ms, shutdown_timeout: 5s, directory: directory }
  directory: { kind: shard-directory, shards: shard, placement: slots, chunks: 48, items: 1 }
faults:
  - { at: 3s, pause: shard-3 }
  - { at: 4s, stop: shard-1 }
variants:
  - { id: hung-replica }
  - { id: no-wait, set: { system.shard.shutdown_timeout: 0s } }
  - { id: healthy, set: { faults: [{ at: 4s, stop: shard-1 }] } }
  - { id: dead-replica, set: { faults: [{ at: 3s, kill: shard-3 }, { at: 4s, stop: shard-1 }] } }
expect:
  - { variant: hung-replica, event: promoted, of: shard, during: 9s..12s, is: 1 }
  - { variant: no-wait, event: promoted, of: shard, during: 4s..8s, is: 1 }
  - { variant: healthy, event: promoted, of: shard, during: 4s..8s, is: 1 }
  - { variant: dead-replica, event: promoted, of: shard, during: 4s..8s, is: 1 }
accept: [failed requests at user]
