orrery: 1
title: A replica that restarts without its master is not promoted, unless an operator says so
run_for: 25s
system:
  user: { kind: client, arrivals: poisson rate=10/s, mix: { get: 50%, put: 50% }, calls: { router: { timeout: 2s } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 200ms, retry: { max_attempts: 3 } } } }
  shard: { kind: shard, count: 6, replication_factor: 2, hand_over: redis, node_timeout: 2s, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, placement: slots, chunks: 12 }
faults:
  - { at: 1s, crash: shard-1 }
  - { at: 1s, crash: shard-2, for: 4s }
  - { at: 18s, cluster-failover: shard-2, mode: force, optional: true }
variants:
  - { id: checked, set: {} }
  - { id: unchecked, set: { system.shard.replica_validity_factor: 0 } }
expect:
  - { metric: success_rate, of: user, during: 12s..17s, is: 0%, variant: checked }
  - { metric: success_rate, of: user, during: 14s..17s, is: 100%, variant: unchecked }
  - { metric: success_rate, of: user, during: 21s..25s, is: 100% }
  - { metric: promotions, of: shard, is: 1 }
accept: [failed requests at user, lost writes at shard]
