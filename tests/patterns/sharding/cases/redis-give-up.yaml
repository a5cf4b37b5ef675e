orrery: 1
title: The slots of a shard that is given up are served again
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
    count: 8
    deduplicate: true
    replicas: 2
    hand_over: redis
    node_timeout: 1s
    copy: { speed: 100Mbit/s, batch: 64KiB }
    directory: directory
  directory: { kind: shard-directory, shards: shard, members: 3, placement: slots, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 2s, crash: shard-1 and shard-2 }
  - { at: 5s, abandon-shard: shard-1 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 24s..28s, at_least: 99% }
  - { metric: data_lost, of: shard, at_most: 100 }
accept: [failed requests at user]
