orrery: 2
title: "Hash slots: after resharding, one crashed master stops Redis Cluster until the failover"
patterns: [sharding]
terms: [hash slot, ASK redirect, replica promotion]
story: >
  Redis Cluster divides its keys into groups called hash slots. Clients (user) reach the shards through a router. Each
  shard has a master, which serves requests, and a standby replica. At 2 s a fourth shard is added, and the
  coordinator (directory) moves slots to it. While a slot migrates, a request for a key that has already moved gets an
  ASK redirect, a response that points to the new owner. At 7 s the master shard-1 crashes. The other masters vote to
  make its replica a master: a replica promotion. A master acknowledges writes before its replica has them, so the
  last writes can be lost, although that is rare on this fast network.
result: >
  Between the start of resharding and the crash, {success_rate of user during added..dies} of the requests succeeded. A
  replica was then promoted, and {stale_reads of user} of the reads were stale.
run_for: 14s
network: { preset: lan }

system:
  user:
    kind: client
    count: 40
    arrivals: poisson rate=25/s
    keys: uniform items=3000
    mix: { get: 60%, put: 40% }
    calls:
      router: { timeout: 2s }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { deadline: 2s, timeout: 200ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: shard
    count: 8
    replication_factor: 2
    hand_over: redis
    node_timeout: 1s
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
    value_size: 10KiB

faults:
  - { id: added, at: 2s, add-shard: shard-7 }
  - { id: dies, at: 7s, crash: shard-1, for: 4s }

knobs:
  - { path: system.shard.node_timeout, label: Node timeout, values: [500ms, 1s, 3s] }


expect:
  - { invariants: all }
  - { event: resharding_ended, of: directory, after: added, within: 5s }
  - { event: promoted, of: shard, after: dies, within: 5s }
  - { metric: success_rate, of: user, during: 0s..7s, at_least: 99.9% }
  - { metric: success_rate, of: user, during: 11s..13s, at_least: 95% }
accept: [failed requests at user]
