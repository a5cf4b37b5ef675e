orrery: 1
title: A range on its way back is not deleted after a restart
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
  shard: { kind: shard, count: 4, copy: { pause: 500ms }, directory: directory, delete_after: 3s, deduplicate: true }
  directory:
    kind: shard-directory
    shards: shard
    members: 3
    placement: ranges
    pieces: 3
    items: 300
    value_size: 50KiB
    range_max: 100MiB
faults:
  - { at: 2s, move-range: shard-2, key: 10 }
  - { at: 5s, move-range: shard-1, key: 10 }
  - { at: 5.9s, crash: shard-1, for: 500ms }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 24s..28s, at_least: 99% }
