orrery: 2
title: "Orphaned documents: a count includes migrated records twice"
patterns: [sharding]
terms: [orphaned document, chunk migration]
story: >
  In MongoDB, a chunk migration moves a group of records to another shard. The old copies, called orphaned documents,
  remain until they are cleaned up (MongoDB issue SERVER-3645). One client (auditor) repeatedly counts all records
  through routers while other clients (user) read and write. At 2 s a fourth shard is added, and the coordinator
  (directory) moves records to it. If each shard reports how many records it stores, the count is fast but includes
  migrated records twice. If each shard counts only the records currently assigned to it, the count is slower but
  correct.
result: >
  Counting owned records returned at most {owned: max counted of router}, in a median of
  {owned: p50 latency of auditor}. Counting stored records returned up to {held: max counted of router}, in a median of
  {held: p50 latency of auditor}.
run_for: 10s
network: { preset: lan }

system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=200/s
    keys: uniform items=10000
    mix: { get: 70%, put: 30% }
    calls:
      router: { timeout: 2s, balance: own }
  auditor:
    kind: client
    arrivals: poisson rate=5/s
    mix: { count: 100% }
    calls:
      router: { timeout: 2s }
  router:
    kind: shard-router
    count: 2
    directory: directory
    calls:
      shard: { deadline: 2s, timeout: 500ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: shard
    count: 4
    deduplicate: true
    directory: directory
    service_time: 200us
    delete_after: 4s
    copy: { speed: 1Gbit/s }
  directory:
    kind: shard-directory
    shards: shard
    members: 3
    placement: slots
    chunks: 48
    items: 10000
    value_size: 20KiB

faults:
  - { id: added, at: 2s, add-shard: shard-4 }

variants:
  - { id: held, title: Count stored records, set: { system.shard.counts: held } }
  - { id: owned, title: Count owned records, set: {} }

knobs:
  - { path: system.shard.delete_after, label: Orphan cleanup delay, values: [0ns, 4s, 15min] }


expect:
  - { invariants: all }
  - { metric: counted, stat: max, of: router, variant: owned, is: 10000 }
  - { metric: counted, stat: max, of: router, variant: held, at_least: 12000 }

show: { claim: max counted of router }
