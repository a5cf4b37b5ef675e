orrery: 1
title: Events of a key stay in order when its former shard is unreachable, and in a replay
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
  shard: { kind: shard, count: 3, directory: directory, data: accounts, deduplicate: true }
faults:
  - { at: 1s, partition: shard-1 -> page, for: 1500ms }
  - { at: 1500ms, add-shard: shard-3 }
  - { at: 2s, kill: page, for: 200ms }
  - { at: 3s, remove-shard: shard-2 }
  - { at: 4s, crash: shard-3, for: 200ms }
  - { at: 5s, rebuild: page }
expect:
  - { invariants: all }
  - { invariants: entity-order }
  - { invariants: no-lost-writes }
  - { event: range_handed_over, of: any shard, at_least: 2 }
  - { event: write_committed, of: shard-3, during: 1500ms..2500ms, at_least: 5 }
