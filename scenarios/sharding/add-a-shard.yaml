orrery: 2
title: "Consistent hashing: adding a shard moves little data"
patterns: [sharding]
terms: [consistent hashing, modulo hashing, resharding, virtual node]
story: >
  Consistent hashing, used by Cassandra and memcached clients, limits how much data moves during resharding, a change
  in the number of shards. Clients (user) send requests through a router to ten shards that store 1 GB; the
  coordinator (directory) assigns data to shards. At 2 s an eleventh shard is added. With modulo hashing (the key's
  hash modulo the number of shards), about nine tenths of the keys change owner, and requests wait while that data is
  copied. Consistent hashing gives each shard many positions, called virtual nodes, on a ring of hash values. A key
  belongs to the shard at the next position after its hash. Only the new shard's share of the data moves, about one
  eleventh.
result: >
  The modulo variant reassigned {modulo: moved_fraction of directory} of the data, and the ring variant
  {ring: moved_fraction of directory}. From 2 s to 14 s, while the modulo variant was copying data, mean latency was
  {modulo: mean latency of user during 2s..14s} and {ring: mean latency of user during 2s..14s} respectively.
run_for: 16s
network: { preset: lan, bandwidth: 500Mbit/s }

system:
  user:
    kind: client
    count: 40
    arrivals: poisson rate=25/s
    keys: uniform items=10000
    mix: { get: 70%, put: 30% }
    calls:
      router: { timeout: 2s }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { deadline: 2s, timeout: 1s, retry: { max_attempts: 5, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: shard
    count: 11
    deduplicate: true
    directory: directory
    service_time: 200us
    copy: { speed: 400Mbit/s }
  directory:
    kind: shard-directory
    shards: shard
    members: 10
    placement: modulo
    chunks: 440
    items: 10000
    value_size: 100KiB

faults:
  - { id: added, at: 2s, add-shard: shard-11 }

variants:
  - { id: modulo, title: Modulo hashing, set: {} }
  - { id: ring, title: Consistent hashing, set: { system.directory.placement: ring points=320 } }

knobs:
  - { path: system.directory.placement, label: Placement, values: [modulo, ring points=320, rendezvous, jump, maglev, slots, ranges] }
  - { path: system.shard.copy.batch, label: Migration batch size, values: [64KiB, 1MiB, 16MiB] }


expect:
  - { invariants: all }
  - { metric: moved_fraction, of: directory, at_least: 90%, variant: modulo }
  - { metric: moved_fraction, of: directory, at_most: 12%, variant: ring }
  - { event: resharding_ended, of: directory, after: added, within: 14s }
  - { metric: latency, stat: mean, of: user, during: 2s..14s, at_least: 3 times ring, variant: modulo }
