# The size of the other keys in its chunk came out negative.
orrery: 1
title: A large key moves although the directory counts no other items
run_for: 4s
system:
  user: { kind: client, arrivals: poisson rate=10/s, mix: { get: 50%, put: 50% }, calls: { router: { timeout: 1s } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 1s } } }
  shard: { kind: shard, count: 3, directory: directory, hand_over: redis, copy: { speed: 1Gbit/s } }
  directory: { kind: shard-directory, shards: shard, chunks: 4, items: 0, large: { key: 2 } }
faults:
  - { at: 500ms, remove-shard: shard-3 }
  - { at: 1500ms, remove-shard: shard-2 }
  - { at: 2500ms, add-shard: shard-3 }
  - { at: 3s, remove-shard: shard-1 }
expect:
  - { invariants: all }
  - { event: large_key_moves, of: any shard, at_least: 1 }
accept: [failed requests at user]
