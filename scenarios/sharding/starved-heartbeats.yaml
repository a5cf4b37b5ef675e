orrery: 2
title: "Heartbeat starvation: resharding causes needless elections"
patterns: [sharding, leader-election]
terms: [heartbeat starvation, migration throttling]
story: >
  Heartbeat starvation makes a healthy leader appear failed, because its heartbeats wait behind other data. It threatens
  stores that replicate each shard with Raft, such as CockroachDB and TiKV. Six nodes (shard) form two replica sets, and
  clients (user) reach them through a router. At 2 s the coordinator (directory) starts to move half of the data to the
  second set. Its leader forwards each batch to its followers, on the connections that also carry its heartbeats. At 100
  Mbit/s a batch of 4 MiB blocks them for longer than the election timeout, so the followers elect a new leader, and the
  batch is sent again. With migration throttling, heartbeats pass between small batches, and the migration finishes.
result: >
  After resharding began, {fast: elections of shard during added..12s} elections took place in the unthrottled variant,
  and {throttled: elections of shard during added..12s} in the throttled variant. Messages queued for a link for up to
  {fast: max link_queueing_delay} and {throttled: max link_queueing_delay}.
run_for: 12s
network: { preset: lan, bandwidth: 100Mbit/s }

system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=20/s
    keys: uniform items=1000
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
    count: 6
    deduplicate: true
    replication_factor: 3
    directory: directory
    election_timeout: 150ms..300ms
    copy: { batch: 4MiB }
  directory:
    kind: shard-directory
    shards: shard
    members: 1
    placement: slots
    chunks: 8
    items: 1000
    value_size: 30KiB

faults:
  - { id: added, at: 2s, add-shard: shard-4 }

variants:
  - { id: fast, title: Unthrottled, set: {} }
  - { id: throttled, title: Throttled, set: { system.shard.copy.batch: 256KiB, system.shard.copy.pause: 20ms } }

knobs:
  - { path: system.shard.copy.batch, label: Migration batch size, values: [256KiB, 1MiB, 4MiB] }
  - { path: system.shard.election_timeout, label: Election timeout, values: [150ms..300ms, 1s..2s] }

expect:
  - { invariants: all }
  - { metric: elections, of: shard, during: added..12s, variant: fast, at_least: 1 }
  - { metric: elections, of: shard, during: added..12s, variant: throttled, is: 0 }
  - { metric: link_queueing_delay, stat: max, variant: fast, at_least: 300ms }
  - { metric: link_queueing_delay, stat: max, variant: throttled, at_most: 100ms }
  - { event: resharding_ended, of: directory, after: added, within: 10s, variant: throttled }
