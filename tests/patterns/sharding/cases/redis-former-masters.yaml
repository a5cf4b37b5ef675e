orrery: 1
title: Former masters follow the latest, and replace it where it is dead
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
    replicas: 3
    hand_over: redis
    node_timeout: 1s
    replica_validity_factor: 0
    count: 15
    copy: { batch: 256KiB, pause: 100ms }
    directory: directory
  directory: { kind: shard-directory, shards: shard, members: 4, placement: slots, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 2s, crash: shard-1, for: 12s }
  - { at: 7s, crash: shard-2, for: 12s }
  - { at: 12s, crash: shard-3 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 32s..37s, at_least: 99% }
  - { metric: data_lost, of: shard, at_most: 100 }
accept: [failed requests at user]
