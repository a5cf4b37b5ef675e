orrery: 2
title: "Memory fragmentation: adding a shard frees no memory"
patterns: [sharding]
terms: [fragmentation, working set]
story: >
  Fragmentation means that free memory is scattered in small gaps. It can cancel the benefit of adding a shard, as in
  Foursquare's MongoDB outage of 2010. Clients (user) send requests through routers to two shards. The data in active
  use, the working set, slightly exceeds the shards' memory. Some requests therefore read from disk, which is a
  hundred times slower. At 6 s a third shard is added, and the coordinator (directory) moves records to it. But memory
  is freed only in whole pages, and the old shards' pages still hold other records. The disk reads therefore continue.
  Only compaction, which packs the remaining records together, frees the memory.
result: >
  Without compaction, p99 latency was {holes: p99 latency of user during 3s..6s} from 3 s to 6 s. It was
  {holes: p99 latency of user during 12s..16s} from 12 s to 16 s. With compaction it was
  {compacted: p99 latency of user during 12s..16s} in the later period.
run_for: 16s
network: { preset: lan }

system:
  user:
    kind: client
    count: 4
    arrivals: poisson rate=150/s
    keys: uniform items=20000
    mix: { get: 90%, put: 10% }
    calls:
      router: { timeout: 5s, balance: own }
  router:
    kind: shard-router
    count: 4
    directory: directory
    calls:
      shard: { deadline: 5s, timeout: 4s }
  shard:
    kind: shard
    count: 3
    directory: directory
    service_time: 100us
    memory: 95MiB
    disk_time: 10ms
    delete_after: 0ns
    copy: { speed: 1Gbit/s }
  directory:
    kind: shard-directory
    shards: shard
    members: 2
    placement: slots
    chunks: 60
    items: 20000
    value_size: 10KiB

faults:
  - { id: third, at: 6s, add-shard: shard-3 }

variants:
  - { id: holes, title: No compaction, set: { system.shard.compacts: false } }
  - { id: compacted, title: Compaction, set: {} }

knobs:
  - { path: system.shard.memory, label: Memory per shard, values: [80MiB, 95MiB, 120MiB] }


expect:
  - { invariants: all }
  - { metric: latency, stat: p99, of: user, during: 12s..16s, variant: holes, at_least: 5 times compacted }
  - { metric: success_rate, of: user, at_least: 99.9% }
