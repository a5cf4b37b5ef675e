orrery: 1
title: Lost data unchecked
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { facade: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  facade: { kind: facade, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  migration: { kind: migration, facades: facade, plan: '50%', guards: { good: 2, requests: 10, comparisons: 20 } }
  old: { kind: service, workers: 8, service_time: 1ms, calls: { router: { timeout: 400ms } } }
  new: { kind: service, workers: 8, service_time: 1ms, calls: { router: { timeout: 400ms } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 200ms, deadline: 2s, retry: { max_attempts: 10, backoff: 10ms..100ms } } } }
  shard: { kind: shard, count: 3, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 2, pieces: 12, items: 0 }
faults:
  - { at: 4s, crash: shard-1 }
  - { at: 5s, abandon-shard: shard-1 }
expect:
  - { invariants: all }
  - { invariants: linearizability, is: violated }
  - { invariants: no-lost-writes, is: violated }
