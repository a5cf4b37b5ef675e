orrery: 2
title: "Migration throttling: slower resharding protects latency"
patterns: [sharding]
terms: [migration throttling, resharding]
story: >
  Resharding, as in MongoDB, moves data when the number of shards changes. Migration throttling slows that move so
  that client requests stay fast. Clients (user) read and write through a router to four shards that store 1 GB. At
  2 s a fifth shard is added, and the coordinator (directory) moves data to it. Migration uses the same worker threads
  and network links as requests. When data is copied in 16 MiB batches, the migration finishes in under four seconds,
  but a request may wait for a whole batch. With 256 KiB batches and a pause after each, the migration takes about
  three times as long, and latency stays low.
result: >
  From the start of resharding until 20 s, p99 latency was {fast: p99 latency of user during added..20s} without
  throttling and {gentle: p99 latency of user during added..20s} with it.
run_for: 20s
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
    directory: directory
    service_time: 200us
    copy: { speed: 1Gbit/s, batch: 16MiB }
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

variants:
  - { id: fast, title: Unthrottled, set: {} }
  - { id: gentle, title: Throttled, set: { system.shard.copy.batch: 256KiB, system.shard.copy.pause: 10ms, system.directory.moves.max_concurrent: 1 } }

knobs:
  - { path: system.shard.copy.batch, label: Migration batch size, values: [256KiB, 1MiB, 16MiB] }
  - { path: system.shard.copy.pause, label: Pause between batches, values: [0ns, 10ms, 50ms] }


expect:
  - { invariants: all }
  - { event: resharding_ended, of: directory, after: added, within: 18s }
  - { metric: success_rate, of: user, at_least: 99.9% }
