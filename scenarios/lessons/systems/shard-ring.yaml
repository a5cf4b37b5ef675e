orrery: 2
title: "Sharding: twelve chunks on two shards, with spare shards"
patterns: [sharding]
story: >
  A client writes random keys through a router. Two shards own the twelve chunks, and the other shards are spares.
run_for: 16s
network:
  # The second zone lets a fault pick one of the spares at random.
  zones: { old: {}, new: {} }
  links: [{ between: old <-> new, latency: 50us, bandwidth: 10Gbit/s }]

system:
  client:
    kind: client
    arrivals: constant rate=2/s
    keys: uniform items=96
    mix: { put: 100% }
    calls:
      router: { timeout: 400ms }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { timeout: 300ms }
  shard:
    kind: shard
    count: 5
    on: [old, old, new, new, new]
    directory: directory
    workers: 2
    copy: { batch: 2MiB, speed: 8MiB/s }
  directory:
    kind: shard-directory
    shards: shard
    members: 2
    placement: ring points=1
    chunks: 12
    items: 96
    value_size: 512KiB

expect:
  - { invariants: all }

show: { layout: layers }
