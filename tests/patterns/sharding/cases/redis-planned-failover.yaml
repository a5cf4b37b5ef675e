orrery: 1
title: Planned failovers, there and back, while slots migrate
run_for: 12s
system:
  user: { kind: client, arrivals: poisson rate=100/s, mix: { get: 50%, put: 50% }, calls: { router: { timeout: 2s } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 300ms, retry: { max_attempts: 4 } } } }
  shard: { kind: shard, count: 8, replication_factor: 2, hand_over: redis, node_timeout: 1s, directory: directory, copy: { batch: 64KiB, pause: 20ms }, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, placement: slots, chunks: 16, members: 3 }
faults:
  - { at: 1s, add-shard: shard-7 }
  - { at: 1100ms..1300ms, cluster-failover: shard-2 }
  - { at: 2s..2200ms, cluster-failover: shard-8 }
  - { at: 6s, cluster-failover: shard-1 }
expect:
  - { invariants: all }
  - { metric: promotions, of: shard, is: 3 }
  - { metric: writes_lost, of: shard, is: 0 }
  - { event: resharding_ended, of: directory, is: 1 }
  - { metric: success_rate, of: user, during: 1s..12s, is: 100% }
