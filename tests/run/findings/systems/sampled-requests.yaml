orrery: 1
title: The scene samples requests to several shards
run_for: 18s
network: { preset: lan, stream: { reset_after: 2s } }
system:
  shard-directory: { kind: shard-directory, count: 2, shards: shard, chunks: 16, items: 100, members: 3 }
  shard: { kind: shard, directory: shard-directory, count: 3, replication_factor: 1, data: key-value, deduplicate: true }
  shard-router: { kind: shard-router, calls: { shard: { timeout: 100ms, retry: {}, adaptive_throttle: { window: 3100ms } } }, directory: shard-directory, count: 1 }
  client: { kind: client, calls: { shard-router: { timeout: 100ms, retry: {} } }, count: 1, arrivals: constant rate=15/s, keys: zipf items=50 exponent=0.99, mix: { get: 30%, put: 50%, get-many: 20% }, value: 10 }
faults:
  - { at: 5337ms, add-shard: shard-3 }
  - { during: 1000ms..1763ms, kill: shard-2 }
  - { during: 1763ms..4000ms, loss: "shard-directory -> shard-1 and shard-3", probability: 100% }
  - { during: 2269ms..4000ms, partition: "shard-1 and shard-3 <-> shard-2 and shard-directory" }
  - { during: 4000ms..4736ms, pause: shard-3 }
  - { during: 4736ms..7000ms, delay: "shard-directory -> shard-2 and shard-1", by: 1200ms }
  - { during: 5001ms..7000ms, partition: "shard-2 and shard-1 <-> shard-3 and shard-directory" }
nemesis: { profile: rough, during: 1000ms..7000ms, of: [shard, shard-directory, client], kinds: [crash], down: 1, rate: 47/min, lasts: 50ms..600ms }
expect: [{ invariants: all }]
