orrery: 2
title: "Probabilistically bounded staleness: reads from a partial quorum"
patterns: [cqrs, sharding]
terms: [probabilistically bounded staleness, quorum]
story: >
  Probabilistically bounded staleness describes how likely a read is to miss a recent write in a store such as
  Cassandra. A write waits for W replicas (the write quorum), and a read waits for R replicas (the read quorum).
  Clients (user) read keys immediately after writing them to three replicas (store). With R = W = 1, the first replica
  to answer a read may not have the write yet; fast SSD writes make this much rarer. With R = W = 2, the two quorums
  always share a replica, so every read sees the write, but requests take longer. The simulated disk and network
  delays come from Bailis et al., Probabilistically Bounded Staleness (VLDB 2012).
result: >
  With R = W = 1, {one: own_writes_missed of user} of the reads after a client's own write were stale.
  With R = W = 2, {two: own_writes_missed of user} were. Median latency was {one: p50 latency of user} and
  {two: p50 latency of user}.
run_for: 10s
network: { preset: lan, latency: 0ns }

system:
  user:
    kind: client
    count: 20
    arrivals: closed think=1ns
    keys: increasing uses=2
    mix: { get: 50%, put: 50% }
    calls:
      store: { timeout: 10s, balance: random }
  store:
    kind: quorum-store
    count: 3
    disk: { sync: 0ms }
    time:
      write: { mixture: [ { weight: 38%, of: pareto scale=1050us shape=1.51 }, { weight: 62%, of: exponential mean=5464481ns } ] }
      written: { mixture: [ { weight: 91.22%, of: pareto scale=235us shape=10 }, { weight: 8.78%, of: exponential mean=602410ns } ] }
      read: { mixture: [ { weight: 91.22%, of: pareto scale=235us shape=10 }, { weight: 8.78%, of: exponential mean=602410ns } ] }
      row: { mixture: [ { weight: 91.22%, of: pareto scale=235us shape=10 }, { weight: 8.78%, of: exponential mean=602410ns } ] }

variants:
  - { id: one, title: "R = W = 1, hard disks", set: { system.store.reads: 1, system.store.writes: 1 } }
  - id: solid-state
    title: "R = W = 1, SSDs"
    set:
      system.store.reads: 1
      system.store.writes: 1
      system.store.time.write: { mixture: [ { weight: 91.22%, of: pareto scale=235us shape=10 }, { weight: 8.78%, of: exponential mean=602410ns } ] }
  - { id: two, title: "R = W = 2, hard disks", set: { system.store.reads: 2, system.store.writes: 2 } }

knobs:
  - { path: system.user.arrivals, label: Think time, values: [closed think=1ns, closed think=10ms, closed think=45ms] }

expect:
  - { invariants: all }
  - { metric: own_writes_missed, of: user, at_least: 50%, at_most: 62%, variant: one }
  - { metric: own_writes_missed, of: user, at_least: 1%, at_most: 4%, variant: solid-state }
  - { metric: own_writes_missed, of: user, is: 0%, variant: two }
