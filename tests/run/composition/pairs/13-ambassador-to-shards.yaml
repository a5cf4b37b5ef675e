orrery: 1
title: Ambassador to shards
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { proxy: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  proxy: { kind: ambassador, calls: { router: { timeout: 400ms, breaker: { window: { calls: 10 }, wait_open: 500ms } } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 200ms, deadline: 2s, retry: { max_attempts: 10, backoff: 10ms..100ms } } } }
  shard: { kind: shard, count: 3, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 2, pieces: 12, items: 0 }
faults:
  - { at: 3s, add-shard: shard-3 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 1s..12s, at_least: 99% }
