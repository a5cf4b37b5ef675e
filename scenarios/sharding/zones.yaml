orrery: 2
title: "Zone sharding: hashing sends requests overseas, and zones keep them local"
patterns: [sharding]
terms: [zone sharding, consistent hashing]
story: >
  Zone sharding, as in MongoDB, stores a range of keys only on the shards of one zone, such as a region. Customers in
  Virginia (us-user) own keys 1 to 5000, and customers in Ireland (eu-user) own the rest. Each region has a router and
  two shards; the coordinator (directory) assigns keys to shards. Consistent hashing ignores location, so about half
  of the requests cross the Atlantic. With zones, every request stays in its region. Zones also limit the damage of a
  network failure: from 6 s to 9 s the two regions are partitioned.
result: >
  Mean latency in Ireland was {hashed: mean latency of eu-user during 1s..5s} with hashing and
  {zoned: mean latency of eu-user during 1s..5s} with zones. During the partition,
  {hashed: success_rate of eu-user during 6.5s..9s} and {zoned: success_rate of eu-user during 6.5s..9s} of its
  requests succeeded.
run_for: 12s
network: { preset: wan, regions: [us-east, eu-west] }

system:
  us-user:
    kind: client
    on: [us-east]
    arrivals: poisson rate=100/s
    keys: uniform items=5000
    mix: { get: 80%, put: 20% }
    calls:
      us-router: { timeout: 1s }
  eu-user:
    kind: client
    on: [eu-west]
    arrivals: poisson rate=100/s
    keys: uniform items=5000 first=5001
    mix: { get: 80%, put: 20% }
    calls:
      eu-router: { timeout: 1s }
  us-router:
    kind: shard-router
    on: [us-east]
    directory: directory
    calls:
      shard: { timeout: 400ms }
  eu-router:
    kind: shard-router
    on: [eu-west]
    directory: directory
    calls:
      shard: { timeout: 400ms }
  shard:
    kind: shard
    count: 4
    on: [us-east, eu-west]
    directory: directory
    service_time: 200us
  directory:
    kind: shard-directory
    on: [us-east]
    shards: shard
    items: 10000
    placement: ranges
    zones:
      shards: [us, eu]                 # in the same order as the shards' regions
      ranges: [us=1..5000, eu=5001..10000]

faults:
  - id: cable-cut
    during: 6s..9s
    partition: us-router and shard in us-east and directory <-> eu-router and shard in eu-west

variants:
  - { id: hashed, title: Consistent hashing, set: { system.directory.zones: none, system.directory.placement: ring } }
  - { id: zoned, title: Zones, set: {} }

knobs:
  - { path: system.eu-user.keys, label: Keys used in Ireland, values: [uniform items=5000 first=5001, uniform items=10000] }

show: { layout: map }

expect:
  - { invariants: all }
  - { metric: latency, stat: p99, of: us-user and eu-user, during: 1s..12s, at_most: 15ms, variant: zoned }
  - { metric: latency, stat: mean, of: eu-user, during: 1s..5s, at_least: 5 times zoned, variant: hashed }
  - { metric: latency, stat: mean, of: us-user, during: 1s..5s, at_least: 5 times zoned, variant: hashed }
  - { metric: success_rate, of: us-user and eu-user, during: 1s..12s, is: 100%, variant: zoned }
  - { metric: success_rate, of: eu-user, during: 6.5s..9s, at_most: 75%, variant: hashed }
accept: [failed requests at us-user]
