orrery: 1
title: Reads of many keys exercise an invariant without any write
run_for: 1s
system:
  user:
    kind: client
    arrivals: poisson rate=50/s
    keys: uniform items=90
    mix: { get-many: 100% }
    many: 10
    calls: { router: { timeout: 1s } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 500ms } } }
  shard: { kind: shard, count: 3, directory: directory }
  directory: { kind: shard-directory, shards: shard, placement: slots, chunks: 12, items: 100 }
expect:
  - { invariants: all }
