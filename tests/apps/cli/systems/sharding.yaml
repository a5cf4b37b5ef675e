  shards: { kind: shard-directory, shards: shard, members: 3, pieces: 16, items: 100 }
  shard: { kind: shard, count: 4, directory: shards }
  redis-slots: { kind: shard-directory, shards: redis, placement: slots, chunks: 6, items: 100 }
  redis: { kind: shard, count: 4, hand_over: redis, replication_factor: 2, directory: redis-slots }
