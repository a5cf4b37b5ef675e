orrery: 2
title: "Jumbo chunk: one large key blocks the removal of a shard"
patterns: [sharding]
terms: [jumbo chunk, chunk splitting]
story: >
  MongoDB's balancer cannot move a jumbo chunk: a range of keys that is too large to migrate and cannot be split.
  Clients (user) reach three shards through a router, and the coordinator (directory) balances the shards. One key on
  shard-1 holds 100 MiB, while a migration normally carries up to 16 MiB. At 1 s an operator starts removing shard-1.
  Chunk splitting cuts the rest of its data into parts that migrate, but the large key stays, and so does the shard.
  At 8 s the operator forces that chunk to move, and the removal finishes.
result: >
  The directory started {ranges_moved of directory} migrations, which copied {copied_bytes of shard}.
run_for: 12s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=50/s
    keys: uniform items=3000
    mix: { get: 80%, put: 20% }
    calls:
      router: { timeout: 2s }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { timeout: 500ms, retry: { max_attempts: 3 } }
  shard:
    kind: shard
    count: 3
    deduplicate: true
    directory: directory
  directory:
    kind: shard-directory
    shards: shard
    placement: ranges
    chunks: 3
    items: 3000
    value_size: 50KiB
    range_max: 16MiB
    large: { key: 1, size: 100MiB }

faults:
  - { id: remove, at: 1s, remove-shard: shard-1 }
  - { id: force, at: 8s, move-range: shard-2, key: 1, force_jumbo: true }

knobs:
  - { path: system.directory.range_max, label: Chunk size, values: [8MiB, 16MiB, 64MiB] }


expect:
  - { invariants: all }
  - { event: jumbo_chunk_found, of: directory, is: 1 }
  - { event: shard_removed, of: directory, during: 0s..8s, is: 0 }
  - { event: shard_removed, of: directory, after: force, within: 3s }
  - { metric: success_rate, of: user, at_least: 99.9% }
