orrery: 1
title: A shard that was just added cannot drain until the others have deleted their orphans
# MongoDB 7.0.34 took 875 s, with 75 failed migrations. At most 90 waits of 10 s fit into the 15 minutes.
run_for: 1000s
system:
  user: { kind: client, arrivals: poisson rate=0.5/s, keys: uniform items=3000, mix: { get: 50%, put: 50% }, calls: { router: { timeout: 5s } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 2s, retry: { max_attempts: 10 } } } }
  shard: { kind: shard, count: 3, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, placement: ranges, members: 2, chunks: 2, items: 3000, value_size: 10KiB, range_max: 1MiB, balancer: others }
  balancer: { kind: shard-balancer, directory: directory }
faults:
  - { at: 5s, add-shard: shard-3 }
  - { id: removal, at: 60s, remove-shard: shard-3 }
expect:
  - { invariants: all }
  - { event: shard_removed, of: directory, during: 0s..900s, is: 0 }
  - { event: shard_removed, of: directory, after: removal, within: 900s }
  - { event: move_failed, of: directory, at_least: 75, at_most: 90 }
  - { metric: success_rate, of: user, is: 100% }
