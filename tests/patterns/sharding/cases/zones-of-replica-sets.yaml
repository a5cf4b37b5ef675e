orrery: 1
title: A replica set in the user's zone serves it while the other zone is down
run_for: 4s
network: { preset: wan, regions: [us-east, eu-west] }
system:
  user:
    kind: client
    on: [eu-west]
    arrivals: poisson rate=30/s
    keys: zipf items=200 exponent=1 first=101
    mix: { get: 50%, put: 50% }
    calls: { router: { timeout: 2s } }
  router:
    kind: shard-router
    on: [eu-west]
    directory: directory
    calls: { shard: { deadline: 2s, timeout: 300ms, retry: { max_attempts: 10, backoff: 10ms..100ms } } }
  shard:
    kind: replica-shard
    count: 6
    deduplicate: true
    replication_factor: 3
    on: [us-east, us-east, us-east, eu-west, eu-west, eu-west]
    directory: directory
  directory:
    kind: shard-directory
    shards: shard
    placement: ranges
    chunks: 4
    items: 300
    zones: { shards: [us, eu], ranges: [us=1..100, eu=101..300] }
faults:
  - { at: 2s, crash: shard in us-east }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 2s..4s, is: 100% }
  - { metric: latency, stat: p90, of: user, during: 2.5s..4s, at_most: 30ms }
accept: [leader outages at shard]
