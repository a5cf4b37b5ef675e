orrery: 1
title: Data moves from shards into Raft under random faults
run_for: 8s
system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=25/s
    keys: uniform items=20
    mix: { get: 50%, put: 25%, add: 25% }
    calls: { facade: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } }
  facade:
    kind: facade
    count: 2
    captures: capture
    calls: { router: { timeout: 400ms }, store: { timeout: 200ms, deadline: 1s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } }
  capture:
    kind: change-capture
    calls: { router: { timeout: 400ms }, store: { timeout: 200ms, deadline: 1s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } }
  migration:
    kind: migration
    interval: 200ms
    plan: 20%, 40%, 60%, 80%, primary
    guards: { good: 2, requests: 5, errors: 20% }
    retry_after: 500ms
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { timeout: 200ms, deadline: 1s, retry: { max_attempts: 10, backoff: 10ms..100ms } } }
  shard: { kind: shard, count: 3, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 2, pieces: 12, items: 0 }
  store: { kind: raft, count: 3, deduplicate: true }
nemesis: { profile: hostile, during: 500ms..5s, of: facade and migration and capture and router and shard and store, rate: 200/min, lasts: 20ms..400ms }
expect:
  - { invariants: all }
  - { event: in_sync_confirmed, of: capture, at_least: 1 }
