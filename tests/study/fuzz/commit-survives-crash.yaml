# The directory crashes after writing a commit and before its sync. The write may survive, without a `range_placed`.
orrery: 1
title: The checkers learn of a move that the directory recovers from its disk
run_for: 5s

system:
  user:
    kind: client
    arrivals: poisson rate=100/s
    keys: uniform items=30
    mix: { get: 40%, put: 40%, add: 20% }
    calls: { router: { timeout: 3s } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { deadline: 2s, timeout: 100ms, retry: { max_attempts: 10, backoff: 5ms..50ms } } }
  shard: { kind: shard, count: 4, directory: directory, copy: { batch: 16KiB, speed: 20Mbit/s }, deduplicate: true }
  directory:
    kind: shard-directory
    shards: shard
    members: 3
    placement: ring points=2
    load_max: 1.25
    chunks: 16
    items: 1000

faults:
  - { at: 1s, add-shard: shard-4 }
  - { at: 1.01s, crash: directory-1, for: 1s }
  - { at: 2s, crash: directory-1, for: 1s }
  - { at: 3.053657s, crash: directory-1, for: 1s }

expect:
  - { invariants: all }
