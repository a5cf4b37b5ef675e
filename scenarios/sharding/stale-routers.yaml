orrery: 2
title: "Stale shard map: routers are redirected after a migration"
patterns: [sharding]
terms: [shard map, request routing, chunk]
story: >
  Request routing in MongoDB and Redis Cluster relies on a shard map, which lists the owner of each chunk (group of
  keys). Clients (user) reach the shards through four routers. The coordinator (directory) maintains the map, and each
  router caches a copy. At 2 s a fifth shard is added and chunks move to it, so the cached maps become stale. A router
  that contacts a chunk's previous owner is redirected to the new one and updates its map. Its later requests for that
  chunk go straight to the new owner, so the redirects soon stop. If the routers also fetch the map every 100 ms, most
  redirects are avoided.
result: >
  The shards redirected {learning: misrouted of shard} requests in the redirect-only variant, and
  {refreshing: misrouted of shard} with periodic refresh.
run_for: 10s
network: { preset: lan }

system:
  user:
    kind: client
    count: 4
    arrivals: poisson rate=250/s
    keys: uniform items=10000
    mix: { get: 70%, put: 30% }
    calls:
      router: { timeout: 2s, balance: own }
  router:
    kind: shard-router
    count: 4
    directory: directory
    calls:
      shard: { deadline: 2s, timeout: 500ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: shard
    count: 5
    deduplicate: true
    directory: directory
    service_time: 200us
    copy: { speed: 1Gbit/s }
  directory:
    kind: shard-directory
    shards: shard
    members: 4
    placement: slots
    chunks: 64
    items: 10000
    value_size: 20KiB

faults:
  - { id: added, at: 2s, add-shard: shard-5 }

variants:
  - { id: learning, title: Redirects only, set: {} }
  - { id: refreshing, title: Periodic refresh, set: { system.router.refresh: 100ms } }

knobs:
  - { path: system.router.refresh, label: Map refresh interval, values: [10ms, 100ms, 1s] }
  - { path: system.directory.chunks, label: Chunks, values: [16, 64, 256] }


expect:
  - { invariants: all }
  - { metric: success_rate, of: user, at_least: 99.9% }
  - { metric: misrouted, of: shard, during: 100ms..2s, is: 0 }
  - { metric: misrouted, of: shard, at_least: 20, variant: learning }
