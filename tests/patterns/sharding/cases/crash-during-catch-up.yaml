orrery: 1
title: A shard that crashes while it takes over a range applies each copied deposit once
run_for: 2500ms
system:
  user:
    kind: client
    arrivals: constant rate=50/s
    keys: uniform items=8
    mix: { deposit: 70%, get: 30% }
    value: 10
    calls: { router: { timeout: 3s } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { timeout: 200ms, retry: { max_attempts: 50, backoff: 10ms..50ms } } }
  directory: { kind: shard-directory, shards: shard, members: 1, placement: slots, chunks: 2, items: 0 }
  shard: { kind: shard, count: 2, directory: directory, data: accounts, deduplicate: true }
faults:
  - { at: 1s, add-shard: shard-2 }
  - { at: 1s, stall: shard-2, for: 200ms }
  - { at: 1200010us, stall: shard-2, for: 100ms }
  - { at: 1250ms, crash: shard-2, for: 1ms }
expect:
  - { invariants: all }
  - { event: range_handed_over, of: shard-1, at_least: 1 }
