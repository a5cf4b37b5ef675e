orrery: 1
title: Consumer to shards
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=30/s, keys: uniform items=40 }
  news: { kind: broker, partitions: 3, initial_delay: 100ms }
  worker: { kind: consumer, subscribes_to: news, from: earliest, calls: { router: { timeout: 400ms } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 200ms, deadline: 2s, retry: { max_attempts: 10, backoff: 10ms..100ms } } } }
  shard: { kind: shard, count: 3, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 2, pieces: 12, items: 0 }
faults:
  - { at: 3s, add-shard: shard-3 }
expect:
  - { invariants: all }
  - { metric: handled, of: worker, at_least: 250 }
  - { metric: call_attempts, of: worker, at_least: 250 }
