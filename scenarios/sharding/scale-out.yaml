orrery: 2
title: "Scalability: throughput grows with the number of shards"
patterns: [sharding]
terms: [scalability, throughput, bottleneck]
story: >
  Scalability is the main reason to shard a database such as MongoDB: each shard serves only its own keys, so every
  added shard adds throughput. Clients (user) keep 128 requests in flight through a router, which is more than the
  shards can serve at once. One shard handles 200 requests per second and is the bottleneck. The variants divide the
  same keys among one, two, four and eight shards; the coordinator (directory) gives each an equal share. Growth is
  slightly less than linear, because by chance some shards sit idle while others have a queue.
result: >
  One shard served {one: goodput of user during 1s..6s}, two served {two: goodput of user during 1s..6s}, four
  {four: goodput of user during 1s..6s} and eight {eight: goodput of user during 1s..6s}. Mean latency fell from
  {one: mean latency of user during 1s..6s} to {eight: mean latency of user during 1s..6s}.
run_for: 6s
network: { preset: lan }

system:
  user:
    kind: client
    count: 4
    arrivals: closed think=0ms outstanding=32
    keys: uniform items=10000
    mix: { get: 90%, put: 10% }
    calls:
      router: { timeout: 3s }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { timeout: 2s }
  shard:
    kind: shard
    directory: directory
    service_time: 5ms
  directory:
    kind: shard-directory
    shards: shard
    placement: slots

variants:
  - { id: one, title: One shard, set: {} }
  - { id: two, title: Two shards, set: { system.shard.count: 2 } }
  - { id: four, title: Four shards, set: { system.shard.count: 4 } }
  - { id: eight, title: Eight shards, set: { system.shard.count: 8 } }

knobs:
  - { path: system.user.keys, label: Key distribution, values: [uniform items=10000, zipf items=10000 exponent=1.2] }


expect:
  - { invariants: all }
  - { metric: success_rate, of: user, is: 100% }
  - { metric: goodput, of: user, during: 1s..6s, at_least: 195/s, at_most: 205/s, variant: one }
  - { metric: goodput, of: user, during: 1s..6s, at_least: 1.8 times one, variant: two }
  - { metric: goodput, of: user, during: 1s..6s, at_least: 3.5 times one, variant: four }
  - { metric: goodput, of: user, during: 1s..6s, at_least: 6.8 times one, variant: eight }
  - { metric: latency, stat: mean, of: user, during: 1s..6s, at_most: 0.2 times one, variant: eight }
