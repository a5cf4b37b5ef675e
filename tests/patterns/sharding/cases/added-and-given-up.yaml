orrery: 1
title: Pieces move again when their new shard is given up
run_for: 30s
system:
  user:
    kind: client
    count: 10
    arrivals: poisson rate=10/s
    keys: uniform items=300
    mix: { get: 100% }
    calls: { router: { timeout: 2s } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { deadline: 2s, timeout: 300ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } } }
    refresh: 1s
  shard: { kind: shard, count: 4, copy: { speed: 100Mbit/s }, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 3, placement: slots, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 2s, add-shard: shard-4 }
  - { at: 9s, crash: shard-4 }
  - { at: 10s, abandon-shard: shard-4 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 24s..28s, at_least: 99% }
