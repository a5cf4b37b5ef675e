orrery: 2
title: "Chunk migration: the destination shard crashes"
patterns: [sharding]
terms: [chunk migration]
story: >
  A chunk migration, as in MongoDB, moves a group of keys (a chunk) to another shard. Ownership changes only after the
  copy is complete, so the migration can survive a crash. Clients (user) send requests through a router to four
  shards. At 2 s the coordinator (directory) starts migrating chunks to a new shard, shard-5, which crashes at 3 s and
  restarts at 5 s. Chunks that shard-5 already owns are unavailable meanwhile, and the router retries requests for
  them. The chunk being copied is still served by its old owner. After a timeout, the migration resumes, keeping the
  data that shard-5 had already saved to disk.
result: >
  From the crash until 4 s, {success_rate of user during dies..4s} of the completed requests succeeded; over the whole
  run, {success_rate of user}. Resharding finished, and no acknowledged write was lost.
run_for: 12s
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
    members: 4
    placement: slots
    chunks: 64
    items: 20000
    value_size: 50KiB

faults:
  - { id: added, at: 2s, add-shard: shard-5 }
  - { id: dies, at: 3s, crash: shard-5, for: 2s }


expect:
  - { invariants: all }
  - { event: resharding_ended, of: directory, after: added, within: 10s }
  - { metric: success_rate, of: user, during: 0s..3s, at_least: 99.9% }
  - { metric: success_rate, of: user, during: 9s..12s, at_least: 99.9% }
