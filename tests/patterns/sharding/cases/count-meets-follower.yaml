orrery: 1
title: The redirect of a follower does not change the map of a router
run_for: 30s
system:
  user:
    kind: client
    count: 10
    arrivals: poisson rate=10/s
    keys: uniform items=300
    mix: { count: 50%, get: 50% }
    calls: { router: { timeout: 2s } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { deadline: 2s, timeout: 300ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } } }
  shard: { kind: replica-shard, count: 9, copy: { batch: 256KiB, pause: 50ms }, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 3, placement: slots, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 2s, crash: leader of shard, for: 1s }
  - { at: 5s, crash: leader of shard, for: 1s }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 24s..28s, at_least: 99% }
