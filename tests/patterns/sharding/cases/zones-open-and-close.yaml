orrery: 1
title: A zone's keys move to its first shard and stay in the zone
run_for: 8s
system:
  user:
    kind: client
    arrivals: poisson rate=50/s
    keys: uniform items=33 first=101
    mix: { get: 50%, put: 50% }
    calls: { router: { timeout: 2s } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { deadline: 2s, timeout: 300ms, retry: { max_attempts: 10, backoff: 10ms..100ms } } }
  shard: { kind: shard, count: 4, directory: directory, deduplicate: true }
  directory:
    kind: shard-directory
    shards: shard
    members: 2
    placement: ranges
    chunks: 7
    items: 300
    zones: { shards: [us, us, eu, none], ranges: [us=1..100, eu=101..133] }
  balancer: { kind: shard-balancer, directory: directory, every: 24h }
faults:
  - { at: 1s, add-shard: shard-3 }
  - { at: 2s, add-shard: shard-4 }
  - { at: 3s, crash: directory, for: 500ms }
  - { id: last, at: 5s, remove-shard: shard-3 }
  - { id: outside, at: 6s, move-range: shard-1, key: 133 }
  - { at: 6.5s, remove-shard: shard-2 }
  - { at: 4.5s, crash: shard-4, for: 400ms }
  - { at: 4.5s, crash: shard-1 and shard-2, for: 400ms }
variants:
  - { id: by-count, set: {} }
  - { id: by-size, set: { system.directory.range_max: 1MiB } }
  - { id: by-balancer, set: { system.directory.range_max: 1MiB, system.directory.balancer: others, system.balancer.every: 100ms } }
expect:
  - { invariants: all }
  - { metric: latency, stat: max, of: user, during: 4.5s..8s, at_most: 50ms }
  - { metric: success_rate, of: user, is: 100% }
  - { event: shard_order_refused, of: directory, after: last, within: 100ms }
  - { event: shard_order_refused, of: directory, after: outside, within: 100ms }
  - { event: shard_removed, of: directory, is: 1 }
