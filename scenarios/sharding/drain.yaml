orrery: 2
title: "Shard draining: a shard is removed without downtime"
patterns: [sharding]
terms: [shard draining, chunk migration]
story: >
  Shard draining, as with MongoDB's removeShard command, moves all data off a shard before it is decommissioned.
  Clients (user) read and write through a router to five shards. At 1 s an operator asks the coordinator (directory)
  to remove shard-3. The data moves in pieces called chunks. Each chunk migration copies one chunk to another shard
  while requests continue, then briefly pauses that chunk's requests to change its owner. The coordinator removes
  shard-3 only when it owns no more chunks.
result: >
  From the start of draining until 10 s, {success_rate of user during drained..10s} of the requests succeeded.
run_for: 10s
network: { preset: lan }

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
      shard: { deadline: 2s, timeout: 500ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: shard
    count: 5
    deduplicate: true
    directory: directory
    service_time: 200us
    copy: { speed: 1Gbit/s }
  directory:
    kind: shard-directory
    shards: shard
    placement: slots
    chunks: 60
    items: 10000
    value_size: 50KiB

faults:
  - { id: drained, at: 1s, remove-shard: shard-3 }

knobs:
  - { path: system.directory.placement, label: Placement, values: [slots, ring, rendezvous, ranges] }


expect:
  - { invariants: all }
  - { event: shard_removed, of: directory, after: drained, within: 8s }
  - { metric: success_rate, of: user, at_least: 99.9% }
