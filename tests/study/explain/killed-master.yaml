orrery: 1
title: "Game inventory: a Redis master runs out of memory"
run_for: 30s
system:
  players: { kind: client, count: 3, arrivals: poisson rate=35/s, keys: zipf items=5000 exponent=0.8, mix: { get: 60%, add: 40% }, calls: { game-api: { timeout: 1s } } }
  game-api: { kind: service, count: 3, workers: 16, service_time: lognormal median=4ms sigma=0.4, calls: { redis-proxy: { timeout: 600ms } } }
  redis-proxy: { kind: shard-router, count: 2, directory: slots, refresh: 2s, calls: { redis: { timeout: 250ms } } }
  slots: { kind: shard-directory, shards: redis, placement: slots }
  redis: { kind: shard, count: 6, directory: slots, like: redis, cluster-replicas: 1, cluster-node-timeout: 4000 }
faults:
  - { at: 9s, kill: redis-1, for: 12s }
