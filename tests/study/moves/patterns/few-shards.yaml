orrery: 1
title: Two shards are saturated
run_for: 4s
system:
  user: { kind: client, arrivals: poisson rate=130/s, mix: { put: 100% }, calls: { router: { timeout: 500ms } } }
  router: { kind: shard-router, calls: { db: { timeout: 500ms } } }
  map: { kind: shard-directory, shards: db }
  db: { kind: shard, count: 2, service_time: 20ms }
expect:
  - { metric: success_rate, of: user, at_least: 99% }
