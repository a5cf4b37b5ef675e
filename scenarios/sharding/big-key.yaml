orrery: 2
title: "Big key: a blocking migration triggers a false failover"
patterns: [sharding]
terms: [big key, hash slot]
story: >
  A Redis Cluster node answers nothing while it migrates a key. A big key, one with a very large value, can therefore
  make a healthy node appear failed (Redis issue 13122). Clients (user) reach the shards through routers. Each shard
  has a master, which serves requests, and a standby replica. At 2 s the coordinator (directory) starts moving hash
  slots (groups of keys) to a new master. One key holds 300 MB and blocks its master for about five seconds. If nodes
  are declared failed after 1 s of silence, the replica takes over (a failover). It retries the migration and blocks
  too. In rare runs, a failover loses a write. A timeout of 15 s avoids the failovers.
result: >
  In the long-timeout variant a master blocked for up to {patient: max stall of shard}, and
  {patient: promotions of shard} replicas were promoted. Promotions in the short-timeout variant:
  {hasty: promotions of shard}.
run_for: 20s
network: { preset: lan }

system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=100/s
    keys: uniform items=3000
    mix: { get: 70%, put: 30% }
    calls:
      router: { timeout: 2s, balance: own }
  router:
    kind: shard-router
    count: 2
    directory: directory
    calls:
      shard: { deadline: 2s, timeout: 200ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: shard
    count: 8
    deduplicate: true
    replication_factor: 2
    hand_over: redis
    node_timeout: 15s
    directory: directory
    service_time: 100us
    copy: { speed: 1Gbit/s, batch: 64KiB }
  directory:
    kind: shard-directory
    shards: shard
    members: 3
    placement: slots
    chunks: 48
    items: 3000
    large: { key: 4, size: 300MB }

faults:
  - { id: added, at: 2s, add-shard: shard-7 }

variants:
  - { id: hasty, title: Short node timeout, set: { system.shard.node_timeout: 1s, accept: [failed requests at user, lost writes at shard] } }
  - { id: patient, title: Long node timeout, set: {} }

knobs:
  - { path: system.shard.node_timeout, label: Node timeout, values: [1s, 5s, 15s] }
  - { path: system.directory.large.size, label: Size of the big key, values: [10MB, 100MB, 300MB] }


expect:
  - { invariants: all }
  - { metric: stall, stat: max, of: shard, variant: patient, at_least: 3s }
  - { metric: promotions, of: shard, variant: patient, is: 0 }
  - { metric: promotions, of: shard, variant: hasty, at_least: 1 }
accept: [failed requests at user]
