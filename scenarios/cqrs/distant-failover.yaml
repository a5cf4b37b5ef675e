orrery: 2
title: "Failover: a short partition moves the primary to another region"
patterns: [cqrs]
terms: [failover, standby]
story: >
  An automatic failover, as in Patroni, promotes a standby wherever it is. A client (user) in us-east writes to a
  database (db) with two servers there and two in us-west. An etcd cluster (arbiter) in three regions holds the leader
  key. At 5 s, us-east is cut off for 8 s. Its primary is not fenced and goes on accepting writes, while a standby in
  us-west takes over. Those writes are lost, and all later ones cross the continent. If us-west is excluded from
  failover, the primary stays. The price is that an operator must act if us-east is lost for good.
result: >
  The failover to us-west lost {anywhere: data_lost of db} writes, and excluding that region lost
  {excluded: data_lost of db}. Afterwards, the median write took {anywhere: p50 latency of user during 16s..20s} and
  {excluded: p50 latency of user during 16s..20s}.
run_for: 20s
network: { preset: wan, regions: [us-east, us-west, eu-west] }

system:
  user:
    kind: client
    on: [us-east]
    arrivals: constant rate=10/s
    keys: increasing
    mix: { put: 100% }
    calls: { db: { timeout: 1s, balance: leader, retry: { max_attempts: 3 } } }
  arbiter: { kind: etcd, count: 3, on: [us-east, us-west, eu-west] }
  db:
    kind: database
    count: 4
    deduplicate: true
    on: [us-east, us-west]
    heartbeat: 200ms
    failover: { arbiter: store, store: arbiter, after: 3s, fencing: false }

faults:
  - { id: cut, at: 5s, isolate: zone us-east, for: 8s }

variants:
  - { id: anywhere, title: Any standby may take over, set: {} }
  - { id: excluded, title: No failover to us-west, set: { system.db.failover.exclude: us-west } }

knobs:
  - { path: system.db.failover.after, label: Failure detection, values: [3s, 6s, 12s] }

expect:
  - { invariants: no-lost-writes, is: violated, variant: anywhere }
  - { invariants: all, variant: excluded }
  - { metric: data_lost, of: db, at_least: 70, variant: anywhere }
  - { metric: data_lost, of: db, is: 0, variant: excluded }
  - { metric: latency, stat: p50, of: user, during: 16s..20s, at_least: 60ms, variant: anywhere }
  - { metric: latency, stat: p50, of: user, during: 16s..20s, at_most: 5ms, variant: excluded }
accept: [leader outages at db, leader outages at arbiter]
