orrery: 1
title: A range moves back only if its orphans are deleted within orphan_wait
run_for: 40s
system:
  user: { kind: client, arrivals: poisson rate=20/s, keys: uniform items=300, mix: { get: 50%, put: 50% }, calls: { router: { timeout: 5s } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 2s, retry: { max_attempts: 10 } } } }
  shard: { kind: shard, count: 2, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, placement: ranges, chunks: 2, items: 300, range_max: 1MiB }
faults:
  - { at: 2s, move-range: shard-2, key: 10 }
  - { at: 12s, move-range: shard-1, key: 10 }
variants:
  - { id: kept }
  - { id: deleted-in-time, set: { system.shard.delete_after: 17s } }
  - { id: longer-wait, set: { system.shard.delete_after: 30s, system.shard.orphan_wait: 1min } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, is: 100% }
  - { event: move_failed, of: directory, during: 22s..22.1s, is: 1, variant: kept }
  - { event: range_handed_over, of: shard-2, is: 0, variant: kept }
  - { event: range_handed_over, of: shard-2, during: 19s..19.2s, is: 1, variant: deleted-in-time }
  - { event: range_handed_over, of: shard-2, during: 32s..32.2s, is: 1, variant: longer-wait }
