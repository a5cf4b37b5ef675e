orrery: 1
title: Facade to shards
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { facade: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  facade: { kind: facade, calls: { old: { timeout: 400ms }, router: { timeout: 400ms } } }
  migration: { kind: migration, facades: facade, plan: '50%, primary', guards: { good: 2, requests: 10, comparisons: 20 } }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 200ms, deadline: 2s, retry: { max_attempts: 10, backoff: 10ms..100ms } } } }
  shard: { kind: shard, count: 3, directory: directory }
  directory: { kind: shard-directory, shards: shard, members: 2, pieces: 12, items: 0 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 1s..12s, at_least: 99% }
  - { metric: new_share, of: facade, at_least: 10% }
  - { metric: data_lost, of: old, at_least: 1 }
