orrery: 2
title: "Shard rebalancing: a third shard takes over part of the ring"
patterns: [sharding]
terms: [shard, consistent hashing, modulo hashing, chunk]
story: >
  Sharding divides data among servers called shards. With consistent hashing, as in Cassandra, keys and shards are
  hashed to points on a ring, and a key belongs to the next shard clockwise. Here the ring is cut into twelve chunks.
  A client sends each request to a router, which forwards it to the key's shard; a directory records who owns each
  chunk. At 3 s shard-3 is added, and only the chunks before its point move. With modulo hashing, a chunk's number
  modulo the number of shards selects its owner, so most chunks move. Add the spare shard-4: its one point falls just
  before shard-3's, so it takes all of that shard's chunks.
result: >
  Adding a shard moved {ring: ranges_moved of directory} of the twelve chunks with consistent hashing, and
  {modulo: ranges_moved of directory} with modulo hashing.
run_for: 14s
network: { preset: lan }

system:
  client:
    kind: client
    arrivals: constant rate=1/s
    keys: uniform items=12
    mix: { get: 50%, put: 50% }
    calls:
      router: { timeout: 2s }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { timeout: 1s, retry: { max_attempts: 3 } }
  shard:
    kind: shard
    count: 4
    deduplicate: true
    directory: directory
    workers: 2
    copy: { batch: 4MiB, speed: 8MiB/s }
    delete_after: 0s  # so that a chunk can move back at once
  directory:
    kind: shard-directory
    shards: shard
    members: 2
    placement: ring points=1
    chunks: 12
    items: 12
    value_size: 4MiB

faults:
  - { id: added, at: 3s, add-shard: shard-3 }

variants:
  - { id: ring, title: Consistent hashing, set: {} }
  - { id: modulo, title: Modulo hashing, set: { system.directory.placement: modulo } }

knobs:
  - { path: system.directory.placement, label: Placement, values: [ring points=1, ring points=8, modulo, ranges] }

expect:
  - { invariants: all }
  - { metric: ranges_moved, of: directory, is: 4, variant: ring }
  - { metric: ranges_moved, of: directory, is: 8, variant: modulo }
  - { event: resharding_ended, of: directory, after: added, within: 10s }
  - { metric: success_rate, of: client, is: 100% }

show: { layout: layers, slow_motion: [resharding_began], claim: moved_fraction of directory }
