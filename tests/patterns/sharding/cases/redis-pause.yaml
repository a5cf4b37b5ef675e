orrery: 1
title: A slot moves with pauses between its batches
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
  shard:
    kind: shard
    count: 8
    deduplicate: true
    replicas: 2
    hand_over: redis
    node_timeout: 1s
    copy: { pause: 200ms, batch: 64KiB }
    directory: directory
  directory: { kind: shard-directory, shards: shard, members: 3, placement: slots, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 2s, add-shard: shard-7 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 24s..28s, at_least: 99% }
  - { event: resharding_ended, of: directory, after: 2s, within: 27s }
  - { metric: copied_bytes, of: shard, during: 2s..3s, at_most: 500KiB }
