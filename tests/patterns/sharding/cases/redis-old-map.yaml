orrery: 1
title: A master with an old map claims no slot of another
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
  - { at: 1s, partition: directory <-> shard-4, for: 20s }
  - { at: 2s, add-shard: shard-9 }
  - { at: 2s, move-range: shard-9, key: 10 }
  - { at: 6s, crash: shard-3 }
  - { at: 12s, partition: shard-4 <-> shard-9, for: 3s }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 32s..37s, at_least: 99% }
  - { event: slots_claimed, of: shard, at_most: 0 }
