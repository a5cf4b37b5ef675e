orrery: 1
title: After MIGRATE has timed out the move goes on with the replica of the target
run_for: 100s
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
    replica_validity_factor: 0
    copy: { speed: 100Mbit/s, batch: 64KiB }
    directory: directory
  directory: { kind: shard-directory, shards: shard, members: 3, placement: slots, pieces: 12, items: 300, value_size: 50KiB }
faults:
  - { at: 2s, add-shard: shard-7 }
  - { at: 2.3s, crash: shard-7 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 94s..98s, at_least: 99% }
  - { event: resharding_ended, of: directory, after: 2s, within: 90s }
accept: [failed requests at user]
