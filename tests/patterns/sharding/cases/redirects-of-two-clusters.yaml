orrery: 1
title: Redirects within one cluster do not count against a smaller one
run_for: 1s
system:
  user: { kind: client, arrivals: constant rate=50/s, keys: uniform items=40, mix: { get: 100% }, calls: { api: { timeout: 1s } } }
  api: { kind: service, calls: { large: { timeout: 100ms, balance: leader }, small: { timeout: 100ms } } }
  large: { kind: replica-shard, count: 6, replication_factor: 3, directory: large-map }
  large-map: { kind: shard-directory, shards: large, placement: slots, chunks: 4 }
  small: { kind: shard, directory: small-map }
  small-map: { kind: shard-directory, shards: small }
expect:
  - { invariants: redirects-bounded }
accept: [failed requests at user]
