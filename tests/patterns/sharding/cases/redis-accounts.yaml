orrery: 1
title: Redis shards migrate accounts, and drain on stop
run_for: 6s
system:
  user: { kind: client, arrivals: poisson rate=60/s, keys: uniform items=30, mix: { get: 30%, deposit: 70% }, value: 5, calls: { router: { timeout: 2s } } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { deadline: 1s, timeout: 200ms, retry: { max_attempts: 20, backoff: 5ms..50ms } } }
  shard: { kind: shard, count: 3, directory: directory, hand_over: redis, node_timeout: 1s, data: accounts, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 2, placement: slots, chunks: 12, items: 0 }
faults:
  - { at: 500ms, add-shard: shard-3 }
  - { at: 2s, stop: shard-1, for: 100ms }
expect:
  - { invariants: all }
  - { event: resharding_ended, of: directory, at_least: 1 }
  - { metric: success_rate, of: user, during: 5s..5800ms, at_least: 100% }
accept: [failed requests at user]
