orrery: 2
title: "Consistency level: LOCAL_QUORUM survives the loss of a region"
patterns: [sharding]
terms: [consistency level, hinted handoff]
story: >
  In Cassandra each client chooses a consistency level: how many replicas must respond. Six nodes (store) keep three
  replicas of each row in Virginia and three in Ireland. Clients in Virginia (user) use QUORUM, four of the six
  replicas, or LOCAL_QUORUM, two of the three in their own region. From 4 s to 8 s the Irish nodes are shut down.
  QUORUM crosses the Atlantic for every request, and fails without Ireland. LOCAL_QUORUM does neither, but a reader in
  Ireland could miss its latest writes. The Virginian nodes store the writes that Ireland misses and deliver them
  later, which is called hinted handoff.
result: >
  During the outage {global: success_rate of user during 4.5s..8s} of the requests succeeded with QUORUM, and
  {local: success_rate of user during 4.5s..8s} with LOCAL_QUORUM. Before it, mean latency was
  {global: mean latency of user during 1s..3.5s} and {local: mean latency of user during 1s..3.5s}.
run_for: 12s
network: { preset: wan, regions: [us-east, eu-west] }

system:
  user:
    kind: client
    on: [us-east]
    arrivals: poisson rate=50/s
    keys: uniform items=100
    mix: { get: 60%, put: 40% }
    calls:
      store: { timeout: 2s, balance: random, consistency: QUORUM }
  store:
    kind: quorum-store
    like: cassandra
    count: 6
    on: [us-east, eu-west]
    replication: [us-east=3, eu-west=3]

faults:
  - { id: outage, at: 4s, stop: store in eu-west, for: 4s }

variants:
  - { id: global, title: QUORUM, set: {} }
  - { id: local, title: LOCAL_QUORUM, set: { system.user.calls.store.consistency: LOCAL_QUORUM } }

knobs:
  - { path: system.user.calls.store.consistency, label: Consistency level, values: [ONE, LOCAL_QUORUM, QUORUM, EACH_QUORUM] }

show: { layout: map }

expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 4.5s..7.5s, is: 0%, variant: global }
  - { metric: success_rate, of: user, is: 100%, variant: local }
  - { metric: latency, stat: mean, of: user, during: 1s..3.5s, at_least: 10 times local, variant: global }
  - { event: hints_delivered, of: store, after: outage.end, within: 3s, variant: local }
accept: [failed requests at user]
