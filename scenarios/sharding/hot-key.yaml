orrery: 2
title: "Hot key: adding shards does not help"
patterns: [sharding]
terms: [hot key]
story: >
  A hot key is one that receives a large share of all requests. It overloads one shard of a store such as Redis
  Cluster or DynamoDB, because a single key cannot be split. Clients (user) send requests through a router to four
  shards. There are 10,000 keys, but a single key receives half of all requests. The shard that holds this key builds
  a queue, which delays its other keys too. At 3 s four more shards are added, and the coordinator (directory) moves
  keys to them. One shard still serves every request for the hot key, so latency stays high. The remedy is fewer
  requests for the key, for example through a cache.
result: >
  In the first 3 s, p99 latency was {p99 latency of user during 0s..3s}. After shards were added, it was
  {p99 latency of user during 4s..6s} from 4 s to 6 s.
run_for: 6s
network: { preset: lan }

system:
  user:
    kind: client
    count: 40
    arrivals: poisson rate=25/s
    keys: hot-spot items=10000 hot=0.01% load=50%
    mix: { get: 70%, put: 30% }
    calls:
      router: { timeout: 2s }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { deadline: 2s, timeout: 2s, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: shard
    count: 8
    deduplicate: true
    directory: directory
    service_time: 1800us
    copy: { speed: 1Gbit/s }
  directory:
    kind: shard-directory
    shards: shard
    members: 4
    placement: slots
    chunks: 128
    items: 10000
    value_size: 2KiB

faults:
  - { id: more, at: 3s, add-shard: shard-5 and shard-6 and shard-7 and shard-8 }

knobs:
  - { path: system.user.keys, label: Key distribution, values: [hot-spot items=10000 hot=0.01% load=50%, zipf items=10000 exponent=0.99, uniform items=10000] }


expect:
  - { invariants: all }
  - { event: key_hot, of: shard }
  - { metric: latency, stat: p99, of: user, during: 4s..6s, at_least: 100ms }
  - { event: shard_added, of: directory, during: 3s..4s, at_least: 2 }
