orrery: 1
title: A redelivered event has no second effect after its key has moved
run_for: 7s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=60/s, keys: uniform items=50 }
  news: { kind: broker, partitions: 2, initial_delay: 100ms }
  worker: { kind: consumer, subscribes_to: news, from: earliest, commit_every: 5s, session: 1s, heartbeat: 200ms, calls: { router: { operation: add, timeout: 1s } } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { timeout: 200ms, deadline: 1s, retry: { max_attempts: 20, backoff: 10ms..50ms } } }
  shard: { kind: shard, count: 3, directory: directory, delete_after: 10ms, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 2, placement: slots, chunks: 6, items: 0 }
faults:
  - { at: 1500ms, add-shard: shard-3 }
  - { at: 1700ms, crash: shard-3, for: 100ms }
  - { at: 2s, kill: worker, for: 200ms }
expect:
  - { invariants: all }
  - { invariants: no-duplicate-writes }
  - { event: effect_known, of: shard-3, at_least: 10 }
