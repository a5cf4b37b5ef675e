orrery: 1
title: "Redis Cluster: a master gets SIGKILL"
run_for: 67s
system:
  writer:
    kind: client
    arrivals: closed think=50ms
    keys: uniform items=1
    mix: { put: 100% }
    calls:
      router: { timeout: 2min }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { timeout: 200ms, retry: { max_attempts: 1000, backoff: 50ms..50ms, jitter: none } }
  shard: { kind: shard, count: 6, like: redis, save: "", cluster-replicas: 1, directory: directory }
  directory: { kind: shard-directory, shards: shard, placement: slots, chunks: 48, items: 1 }
faults:
  - { at: 12s..27s, kill: shard-1 }  # the master of the key
