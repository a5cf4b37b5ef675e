orrery: 2
title: "Replica sets: a shard survives the crash of its leader"
patterns: [sharding, leader-election]
terms: [replica set]
story: >
  A replica set stores one shard on several nodes, as in MongoDB or CockroachDB. Twelve nodes (shard) form four sets
  of three, and clients (user) reach them through a router. Each set uses the Raft consensus algorithm to elect a
  leader and replicate writes. Three sets hold the data at first. At 2 s the fourth is added, and the coordinator
  (directory) migrates data to it. At 2.5 s, just after the migration, a randomly chosen leader crashes. Its set
  elects a new leader, and no acknowledged write is lost. Use --set faults.dies.at=2100ms to crash a leader during the
  migration.
result: >
  From the start of resharding until 8 s, {success_rate of user during added..8s} of the requests succeeded. Over the
  whole run, {stale_reads of user} of the reads were stale.
run_for: 10s
network: { preset: lan }

system:
  user:
    kind: client
    count: 40
    arrivals: poisson rate=10/s
    keys: uniform items=3000
    mix: { get: 70%, put: 30% }
    calls:
      router: { timeout: 5s }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { deadline: 5s, timeout: 200ms, retry: { max_attempts: 30, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: replica-shard
    count: 12
    deduplicate: true
    replication_factor: 3
    directory: directory
  directory:
    kind: shard-directory
    shards: shard
    members: 3
    placement: slots
    chunks: 36
    items: 3000
    value_size: 20KiB

faults:
  - { id: added, at: 2s, add-shard: shard-10 }
  - { id: dies, at: 2500ms, crash: any leader of shard, for: 2s }

knobs:
  - { path: system.shard.copy.batch, label: Migration batch size, values: [64KiB, 1MiB, 16MiB] }


expect:
  - { invariants: all }
  - { event: resharding_ended, of: directory, after: added, within: 7s }
  - { metric: stale_reads, of: user, is: 0% }
  - { metric: success_rate, of: user, during: 1s..10s, at_least: 99% }
