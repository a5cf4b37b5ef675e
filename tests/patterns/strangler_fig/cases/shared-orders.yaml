orrery: 1
title: Two stateless systems share sharded orders and publish them, under random faults
run_for: 6s
system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=25/s
    keys: uniform items=100
    mix: { get: 30%, place: 50%, pay: 20% }
    value: 5
    calls: { facade: { timeout: 500ms, deadline: 2s, retry: { max_attempts: 5, backoff: 20ms..200ms } } }
  facade: { kind: facade, count: 2, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  migration:
    kind: migration
    interval: 300ms
    retry_after: 300ms
    plan: 50%, primary
    guards: { good: 2, requests: 5, errors: 10% }
  old:
    kind: service
    workers: 50
    service_time: 1ms
    publishes_to: news
    calls: { stock: { timeout: 300ms }, router: { timeout: 300ms } }
  new: { kind: service, workers: 50, service_time: 1ms, publishes_to: news, calls: { router: { timeout: 300ms } } }
  stock: { kind: service, workers: 8, service_time: 1ms }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { timeout: 100ms, retry: { max_attempts: 3, backoff: 10ms..50ms } } }
  shard: { kind: shard, count: 2, directory: directory, data: orders, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, pieces: 4, items: 0 }
  news: { kind: broker, partitions: 2, initial_delay: 100ms }
  worker: { kind: consumer, subscribes_to: news, start_from: earliest }
nemesis: { profile: hostile, during: 500ms..3s, of: facade and migration and old and new and router and shard, rate: 200/min, lasts: 20ms..300ms }
expect:
  - { invariants: all }
  - { event: route_switched, of: migration, at_least: 1 }
  - { metric: handled, of: worker, at_least: 10 }
