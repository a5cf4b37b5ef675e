orrery: 1
title: An order outlives a crash of the shard that passes it on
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
  shard: { kind: shard, delete_after: 2s, count: 5, copy: { batch: 256KiB, pause: 100ms }, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 4, placement: slots, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 1s, crash: directory, for: 2s }
  - { at: 2s, add-shard: shard-5 }
  - { at: 2.5s, crash: shard-1, for: 100ms }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 32s..37s, at_least: 99% }
  - { event: resharding_ended, of: directory, after: 2s, within: 30s }
