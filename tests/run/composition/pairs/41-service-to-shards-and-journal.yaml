orrery: 1
title: Service to shards and journal
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 40%, deposit: 60% }, value: 10, calls: { shop: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  shop: { kind: service, workers: 8, service_time: 1ms, calls: { router: { timeout: 400ms, operation: put }, bank: { timeout: 400ms } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 200ms, deadline: 2s, retry: { max_attempts: 10, backoff: 10ms..100ms } } } }
  shard: { kind: replica-shard, count: 9, replicas: 3, directory: directory }
  directory: { kind: shard-directory, shards: shard, members: 2, pieces: 12, items: 0 }
  bank: { kind: command-handler, count: 2, store: journal }
  journal: { kind: event-store }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 1s..12s, at_least: 99% }
  - { metric: requests, of: router, at_least: 250 }
