orrery: 1
title: A Redis client finds a new master only by refreshing its topology
run_for: 16s
system:
  user: { kind: client, arrivals: poisson rate=30/s, mix: { get: 50%, put: 50% }, calls: { router: { timeout: 2s } } }
  router: { kind: shard-router, directory: directory, topology_refresh: {}, calls: { shard: { timeout: 200ms } } }
  shard: { kind: shard, count: 6, replication_factor: 2, hand_over: redis, node_timeout: 1s, directory: directory }
  directory: { kind: shard-directory, shards: shard, placement: slots, chunks: 12 }
faults:
  - { at: 1s, crash: shard-1 }
  - { at: 10s, cluster-failover: shard-4 }
variants:
  - { id: never, set: {} }
  - { id: periodic, set: { system.router.refresh: 2s } }
  - { id: too-early, set: { system.router.topology_refresh.triggers: failure } }
  - { id: adaptive, set: { system.router.topology_refresh.triggers: moved failure, system.router.topology_refresh.timeout: 1s } }
expect:
  - { metric: success_rate, of: user, during: 7s..16s, at_most: 85%, variant: never }
  - { metric: success_rate, of: user, during: 7s..16s, at_most: 85%, variant: too-early }
  - { metric: success_rate, of: user, during: 7s..16s, is: 100%, variant: periodic }
  - { metric: success_rate, of: user, during: 7s..16s, is: 100%, variant: adaptive }
  - { metric: misrouted, of: shard, during: 13s..16s, at_least: 10, variant: never }
  - { metric: misrouted, of: shard, during: 13s..16s, is: 0, variant: adaptive }
accept: [failed requests at user]
