orrery: 1
title: One shard is given up and another removed at the same instant
run_for: 100s
system:
  user:
    kind: client
    count: 5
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
    deduplicate: true
    replicas: 2
    hand_over: redis
    node_timeout: 1s
    count: 10
    copy: { batch: 256KiB, pause: 100ms }
    directory: directory
  directory: { kind: shard-directory, shards: shard, members: 4, placement: slots, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 2.01s, crash: shard-3 and shard-4 }
  - { at: 3.01s, abandon-shard: shard-3 }
  - { at: 3.01s, remove-shard: shard-7 }
  - { at: 3.02s, add-shard: shard-9 }
  - { at: 6.02s, crash: shard-10, for: 200ms }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 92s..97s, at_least: 99% }
  - { metric: data_lost, of: shard, at_most: 100 }
