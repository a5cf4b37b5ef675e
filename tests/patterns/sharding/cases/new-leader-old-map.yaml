orrery: 1
title: A new leader does not copy a range again that has changed hands
run_for: 30s
system:
  user:
    kind: client
    count: 10
    arrivals: poisson rate=30/s
    keys: uniform items=300
    mix: { get: 50%, put: 50% }
    calls: { router: { timeout: 2s } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { deadline: 2s, timeout: 300ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } } }
  shard: { kind: replica-shard, count: 9, copy: { batch: 256KiB, pause: 300ms }, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 3, placement: ranges, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 2s, move-range: shard-4, key: 10 }
  - { at: 2.1s, partition: directory -> shard, for: 3s }
  - { at: 4s, crash: shard-1 and shard-2 and shard-3, for: 100ms }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 24s..28s, at_least: 99% }
