orrery: 2
title: "Scatter-gather: a query waits for the slowest shard"
patterns: [sharding]
terms: [scatter-gather, hash tag]
story: >
  A scatter-gather query, as in MongoDB, contacts several shards and waits for the slowest. Clients (user) read ten
  consecutively numbered shopping cart items at a time through routers; the coordinator (directory) spreads the items
  over ten shards. From 3 s to 7 s, shard-4 is eight times slower. When each item's own hash determines its shard,
  most reads involve the slow shard. In Redis Cluster, keys with the same label, a hash tag, are stored on the same
  shard. When each block of ten consecutive items shares a tag, a read needs only one or two shards and usually avoids
  the slow one.
result: >
  During the slowdown, median latency was {scattered: p50 latency of user during slow..slow.end} with separately hashed
  items, and {together: p50 latency of user during slow..slow.end} with hash tags.
run_for: 8s
network: { preset: lan }

system:
  user:
    kind: client
    count: 4
    arrivals: poisson rate=50/s
    keys: uniform items=9990
    mix: { get-many: 100% }
    many: 10
    calls:
      router: { timeout: 5s, balance: own }
  router:
    kind: shard-router
    count: 4
    directory: directory
    calls:
      shard: { timeout: 4s }
  shard:
    kind: shard
    count: 10
    directory: directory
    service_time: exponential mean=1ms
  directory:
    kind: shard-directory
    shards: shard
    placement: slots
    chunks: 200
    items: 10000

faults:
  - { id: slow, at: 3s, slow: shard-4, factor: 8, for: 4s }

variants:
  - { id: scattered, title: Items hashed separately, set: {} }
  - { id: together, title: Hash tag per cart, set: { system.directory.keys_per_tag: 10 } }

knobs:
  - { path: system.user.many, label: Items per read, values: [2, 10, 40] }


expect:
  - { invariants: all }
  - { metric: latency, stat: p50, of: user, during: slow..slow.end, variant: scattered, at_least: 2 times together }
  - { metric: success_rate, of: user, at_least: 99.9% }
show: { claim: mean latency of user }
