orrery: 2
title: "Shard failure: data without replicas is lost"
patterns: [sharding]
terms: [shard failure]
story: >
  Sharding adds capacity but not durability: without replicas, as in a memcached pool, a shard failure loses data.
  Clients (user) send requests through a router to four shards. At 2 s shard-3 crashes and loses its disk. Requests
  for its keys fail, while the other shards are unaffected. At 5 s an operator abandons the shard, and the coordinator
  (directory) assigns its keys to the other shards, without their values. Requests succeed again, but two correctness
  checks fail, as expected: no-lost-writes (acknowledged writes survive) and linearizability (every read returns the
  latest write).
result: >
  Between the crash and the reassignment, {success_rate of user during dies..given-up} of the requests succeeded; from
  6 s to 10 s, {success_rate of user during 6s..10s} did. Acknowledged writes were lost.
run_for: 10s
network: { preset: lan }

system:
  user:
    kind: client
    count: 40
    arrivals: poisson rate=25/s
    keys: uniform items=2000
    mix: { get: 70%, put: 30% }
    calls:
      router: { timeout: 500ms }
  router:
    kind: shard-router
    directory: directory
    refresh: 500ms
    calls:
      shard: { deadline: 500ms, timeout: 200ms, retry: { max_attempts: 3, backoff: 10ms..50ms, jitter: full } }
  shard:
    kind: shard
    count: 4
    deduplicate: true
    directory: directory
    service_time: 200us
    copy: { speed: 1Gbit/s }
  directory:
    kind: shard-directory
    shards: shard
    placement: slots
    chunks: 64
    items: 2000
    value_size: 20KiB

faults:
  - { id: dies, at: 2s, crash: shard-3, disk: lose }
  - { id: given-up, at: 5s, abandon-shard: shard-3 }

knobs:
  - { path: system.directory.placement, label: Placement, values: [slots, ring, rendezvous] }


expect:
  - { invariants: no-lost-writes, is: violated }
  - { invariants: linearizability, is: violated }
  - { event: shard_abandoned, of: directory, after: given-up, within: 100ms }
  - { metric: success_rate, of: user, during: 6s..10s, at_least: 99.9% }
accept: [failed requests at user]

show: { claim: goodput of user }
