orrery: 1
title: A promoted replica claims the slot that it had not heard of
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
    count: 6
    deduplicate: true
    replicas: 2
    hand_over: redis
    node_timeout: 1s
    copy: { speed: 100Mbit/s, batch: 64KiB }
    directory: directory
  directory: { kind: shard-directory, shards: shard, members: 3, placement: slots, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 2s, move-range: shard-3, key: 10 }
  - { at: 1.9s, partition: shard-3 -> shard-4, for: 1s }
  - { at: 2.8s, crash: shard-3 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 24s..28s, at_least: 99% }
  - { metric: data_lost, of: shard, at_most: 100 }
