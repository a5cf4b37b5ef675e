orrery: 2
title: "Range sharding: sequential keys create a hot spot"
patterns: [sharding]
terms: [range sharding, hash sharding, hot spot, shard key]
story: >
  Range sharding, as in MongoDB and HBase, gives each shard ranges of consecutive keys. Here the shard key, the field
  that determines a record's shard, is an ever-increasing order number. Clients (user) send requests through routers
  to four shards, and the coordinator (directory) assigns the ranges. Nearly all requests reach the shard that owns
  the newest keys. This concentration of load, a hot spot, moves from shard to shard as the numbers grow. Hash
  sharding places each record by the hash of its key and spreads the load evenly. However, a query for a range of
  order numbers would then have to contact every shard.
result: >
  The p99 latency was {ranges: p99 latency of user} with range sharding, and {hashed: p99 latency of user} with hash
  sharding.
run_for: 10s
network: { preset: lan }

system:
  user:
    kind: client
    count: 4
    arrivals: poisson rate=1200/s
    keys: increasing
    mix: { get: 70%, put: 30% }
    calls:
      router: { timeout: 2s, balance: own }
  router:
    kind: shard-router
    count: 4
    directory: directory
    calls:
      shard: { deadline: 2s, timeout: 500ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: shard
    count: 4
    directory: directory
    service_time: 200us
    copy: { speed: 1Gbit/s }
  directory:
    kind: shard-directory
    shards: shard
    placement: ranges
    chunks: 64
    span: 50000
    items: 0
    value_size: 10KiB

variants:
  - { id: ranges, title: Range sharding, set: {} }
  - { id: hashed, title: Hash sharding, set: { system.directory.placement: slots } }

knobs:
  - { path: system.user.arrivals, label: Request rate per client, values: [poisson rate=250/s, poisson rate=1000/s, poisson rate=1400/s] }


expect:
  - { invariants: all }
  - { metric: success_rate, of: user, at_least: 99.9%, variant: hashed }
