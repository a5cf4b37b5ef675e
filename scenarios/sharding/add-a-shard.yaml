orrery: 1
title: A shard is added
patterns: [sharding]
story: >
  Ten shards hold a gigabyte, and an eleventh is added while people read and write. Where a key's shard is the hash of the key modulo
  the number of shards, the new number sends nearly every key somewhere else: nine tenths of the data set out at once, shards send and
  take in instead of answering, and requests wait. On a ring of hashes the new shard takes a small arc from each of the others, an
  eleventh of the data in all, and hardly anybody notices.
result: >
  To take one shard in, modulo moved {modulo: moved_share of directory} of the data and the ring {ring: moved_share of directory}. From then
  on a request took {modulo: mean latency of user during 2s..14s} on average with modulo, and {ring: mean latency of user during
  2s..14s} with the ring.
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
    directory: directory
    service_time: 200us
    copy: { speed: 400Mbit/s }
  directory:
    kind: shard-directory
    shards: shard
    members: 10
    placement: modulo
    pieces: 440
    items: 10000
    value_size: 100KiB

faults:
  - { id: added, at: 2s, add-shard: shard-11 }

variants:
  - { id: modulo, title: Hash modulo the number of shards, set: {} }
  - { id: ring, title: A ring of hashes, set: { system.directory.placement: ring points=320 } }

knobs:
  - { path: system.directory.placement, label: Placement, values: [modulo, ring points=320, rendezvous, jump, maglev, slots, ranges] }
  - { path: system.shard.copy.batch, label: Batch of a copy, values: [64KiB, 1MiB, 16MiB] }

show: { layout: ring, hide: [directory] }

expect:
  - { invariants: all }
  - { metric: moved_share, of: directory, at_least: 90%, variant: modulo }
  - { metric: moved_share, of: directory, at_most: 12%, variant: ring }
  - { event: resharding_ended, of: directory, after: added, within: 14s }
  - { metric: latency, stat: mean, of: user, during: added..10s, at_least: 3 times ring, variant: modulo }
