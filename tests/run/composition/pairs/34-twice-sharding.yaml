orrery: 1
title: Twice sharding
run_for: 12s
system:
  user-a: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { router-a: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  user-b: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { router-b: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  router-a: { kind: shard-router, directory: directory-a, calls: { shard-a: { timeout: 200ms, deadline: 2s, retry: { max_attempts: 10, backoff: 10ms..100ms } } } }
  shard-a: { kind: shard, count: 3, directory: directory-a, deduplicate: true }
  directory-a: { kind: shard-directory, shards: shard-a, members: 2, pieces: 12, items: 0 }
  router-b: { kind: shard-router, directory: directory-b, calls: { shard-b: { timeout: 200ms, deadline: 2s, retry: { max_attempts: 10, backoff: 10ms..100ms } } } }
  shard-b: { kind: shard, count: 3, directory: directory-b, deduplicate: true }
  directory-b: { kind: shard-directory, shards: shard-b, members: 2, pieces: 12, items: 0 }
faults:
  - { at: 3s, add-shard: shard-a-3 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user-a, during: 1s..12s, at_least: 99% }
  - { metric: success_rate, of: user-b, during: 1s..12s, at_least: 99% }
