orrery: 2
title: "Replica promotion: failover needs a majority of masters"
patterns: [sharding]
terms: [replica promotion]
story: >
  In Redis Cluster, replica promotion replaces a failed master (the node that serves a shard) with its standby
  replica. This requires votes from a majority of all masters (Redis issue 2989). Six nodes (shard) form three pairs
  of master and replica, and clients (user) reach them through routers. The coordinator (directory) assigns keys to
  the pairs. One master crashes at 3 s and another at 8 s, and each is replaced by its replica. Both crashed nodes
  return as replicas at 15 s. At 22 s two masters crash together. The remaining master is not a majority, so the
  cluster stays down although both failed masters have a running replica.
result: >
  From 12 s to 15 s, {success_rate of user during 12s..15s} of the requests succeeded. From 26 s to 30 s,
  {success_rate of user during 26s..30s} of the requests succeeded.
run_for: 30s
network: { preset: lan }

system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=50/s
    keys: uniform items=3000
    mix: { get: 70%, put: 30% }
    calls:
      router: { timeout: 1s, balance: own }
  router:
    kind: shard-router
    count: 2
    directory: directory
    calls:
      shard: { deadline: 1s, timeout: 100ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: shard
    count: 6
    replication_factor: 2
    hand_over: redis
    node_timeout: 1s
    directory: directory
    service_time: 100us
  directory:
    kind: shard-directory
    shards: shard
    placement: slots
    chunks: 48
    items: 3000

faults:
  - { id: first, at: 3s, crash: shard-1, for: 12s }
  - { id: second, at: 8s, crash: shard-3, for: 7s }
  - { id: both, at: 22s, crash: shard-2 and shard-4 }

knobs:
  - { path: system.shard.node_timeout, label: Node timeout, values: [500ms, 1s, 2s] }


expect:
  - { invariants: all }
  - { metric: promotions, of: shard, is: 2 }
  - { metric: success_rate, of: user, during: 12s..15s, at_least: 95% }
  - { metric: success_rate, of: user, during: 26s..30s, at_most: 1% }
accept: [failed requests at user]

show: { claim: goodput of user }
