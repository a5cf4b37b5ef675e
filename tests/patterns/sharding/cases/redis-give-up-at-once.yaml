orrery: 1
title: A router forgets a MOVED to a shard that is given up
run_for: 40s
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
  - { at: 2s, crash: shard-5 and shard-6 }
  - { at: 2.1s, abandon-shard: shard-5 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 32s..37s, at_least: 99% }
  - { metric: data_lost, of: shard, at_most: 100 }
