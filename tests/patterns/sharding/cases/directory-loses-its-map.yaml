# The directory moves one of three chunks to an added shard. Without its disk, it starts again with two shards.
orrery: 2
title: The imbalance follows the map of a directory that has lost its disk
run_for: 6s
system:
  directory: { kind: shard-directory, shards: shard, members: 2, placement: modulo, chunks: 3, items: 30 }
  shard: { kind: shard, count: 3, directory: directory }
faults:
  - { at: 1s, add-shard: shard-3 }
  - { at: 4s, crash: directory, disk: lose, for: 100ms }
expect:
  - { metric: shard_imbalance, of: directory, during: 0s..4s, at_most: 1.01 }
  - { metric: shard_imbalance, of: directory, at_least: 1.3 }
