orrery: 1
title: The feed of replica sets survives elections, snapshots and a chunk move
run_for: 7s
system:
  user:
    kind: client
    arrivals: poisson rate=80/s
    keys: uniform items=50
    mix: { deposit: 100% }
    value: 10
    calls: { router: { timeout: 2s } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { timeout: 200ms, deadline: 1s, retry: { max_attempts: 20, backoff: 10ms..50ms } } }
  directory: { kind: shard-directory, shards: shard, members: 2, placement: slots, chunks: 6, items: 0 }
  page: { kind: read-model, subscribes_to: shard }
  shard: { kind: replica-shard, count: 9, directory: directory, data: accounts, snapshot_after: 30, deduplicate: true }
faults:
  - { at: 1s, partition: shard-1 and shard-2 and shard-3 -> page, for: 1500ms }
  - { at: 1500ms, add-shard: shard-7 }
  - { at: 3s, kill: any leader of shard, for: 1s }
  - { at: 4500ms, stop: any leader of shard, for: 500ms }
  - { at: 5s, rebuild: page }
expect:
  - { invariants: all }
  - { invariants: entity-order }
  - { invariants: no-lost-writes }
  - { event: range_handed_over, of: any shard, at_least: 1 }
