orrery: 1
title: Shards apply retries again
run_for: 6s
system:
  user: { kind: client, arrivals: constant rate=50/s, keys: increasing, mix: { add: 100% }, calls: { router: { timeout: 3s } } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { timeout: 100ms, retry: { max_attempts: 10, backoff: 10ms..100ms } } }
  shard: { kind: shard, count: 3, directory: directory, deduplicate: false }
  directory: { kind: shard-directory, shards: shard, members: 2, chunks: 16, items: 100 }
faults:
  - { at: 2s, add-shard: shard-3 }
  - { at: 3s, delay: shard-1 -> router, by: 150ms, for: 500ms }
expect:
  - { invariants: all }
