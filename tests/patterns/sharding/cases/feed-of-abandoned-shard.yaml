orrery: 1
title: Giving up a removed shard releases a replay that waits for it
run_for: 7s
system:
  user:
    kind: client
    arrivals: poisson rate=80/s
    keys: uniform items=50
    mix: { deposit: 100% }
    value: 10
    calls: { router: { timeout: 2s } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { timeout: 200ms, deadline: 1s, retry: { max_attempts: 20, backoff: 10ms..50ms } } }
  directory: { kind: shard-directory, shards: shard, members: 2, placement: slots, chunks: 6, items: 0 }
  page: { kind: read-model, subscribes_to: shard }
  shard: { kind: shard, count: 2, directory: directory, data: accounts, deduplicate: true }
faults:
  - { at: 1s, remove-shard: shard-2 }
  - { at: 2s, crash: shard-2 }
  - { at: 3s, crash: page, for: 200ms, disk: lose }
  - { id: give-up, at: 4s, abandon-shard: shard-2 }
expect:
  - { event: projected, of: page, during: 3700ms..4s, at_most: 0 }
  - { event: projected, of: page, during: 5s..7s, at_least: 100 }
  # The events of the abandoned shard are lost.
  - { invariants: no-lost-writes, is: violated }
  - { invariants: view-matches-source, is: violated }
