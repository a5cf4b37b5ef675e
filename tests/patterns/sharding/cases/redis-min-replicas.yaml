orrery: 1
title: With min-replicas-to-write, a master without a replica serves only reads
run_for: 12s
system:
  user: &user { kind: client, arrivals: constant rate=20/s, mix: { put: 100% }, keys: uniform items=1, calls: { router: { timeout: 1s } } }
  reader: { <<: *user, mix: { get: 100% }, calls: { reads: { timeout: 1s } } }
  router: &router { kind: shard-router, directory: directory, calls: { shard: { timeout: 200ms } } }
  reads: *router
  shard: { kind: shard, count: 6, like: redis, cluster-replicas: 1, directory: directory, min-replicas-to-write: 1, min-replicas-max-lag: 2 }
  directory: { kind: shard-directory, shards: shard, placement: slots, chunks: 48, items: 1 }
faults:
  - { id: fault, during: 2s..8s, pause: shard-2 }  # the only replica of the key's master
expect:
  - success_rate of user during 100ms..3900ms == 100%
  - success_rate of user during 5200ms..8s == 0%
  - success_rate of user during 9500ms..12s == 100%
  - success_rate of reader >= 99%
accept: [failed requests at user]
