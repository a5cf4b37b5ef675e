orrery: 2
title: "Sharding: more requests than one shard can serve"
patterns: [sharding]
story: >
  A client sends 25 requests a second. A shard serves 10 a second, and rejects a request when its queue is full.
run_for: 6s
network: { preset: lan }

system:
  client:
    kind: client
    arrivals: constant rate=25/s
    keys: uniform items=1000
    mix: { get: 100% }
    calls:
      router: { timeout: 2s }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { timeout: 1500ms }
  shard: { kind: shard, count: 1, directory: directory, service_time: 100ms, queue: { limit: 8 } }
  directory: { kind: shard-directory, shards: shard, placement: modulo, chunks: 12, items: 1000 }

expect:
  - { invariants: all }

accept: [failed requests at client]
show: { layout: layers }
