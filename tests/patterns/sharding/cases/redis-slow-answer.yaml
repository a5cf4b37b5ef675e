orrery: 1
title: A repeated SETSLOT begins no second migration
run_for: 30s
system:
  user:
    kind: client
    count: 10
    arrivals: poisson rate=10/s
    keys: uniform items=300
    mix: { get: 50%, put: 50% }
    calls: { router: { timeout: 2s } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { deadline: 2s, timeout: 300ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } } }
  shard:
    kind: shard
    count: 3
    deduplicate: true
    replicas: 1
    hand_over: redis
    node_timeout: 15s
    copy: { speed: 100Mbit/s, batch: 64KiB }
    directory: directory
  directory: { kind: shard-directory, shards: shard, members: 3, placement: slots, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 1.99s, pause: shard-3, for: 150ms }
  - { at: 2s, move-range: shard-3, key: 10 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 24s..28s, at_least: 99% }
  - { event: resharding_ended, of: directory, after: 2s, within: 27s }
