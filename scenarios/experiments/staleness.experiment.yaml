experiment: 2
title: "Partial quorums: a read immediately after a write can be stale"
story: >
  A Dynamo-style store has three replicas, and each read and write waits for only one of them. Clients read a key as
  soon as their write is acknowledged. Level solid-state uses the latencies of SSDs, and level one those of spinning
  disks.
scenario: experiments/bounded-staleness
vary:
  - variant: [solid-state, one]
seeds: 1..8
measures: [own_writes_missed of user as stale read rate]
judged: false
source: >
  Bailis, Venkataraman, Franklin, Hellerstein & Stoica, Probabilistically Bounded Staleness for Practical Partial
  Quorums, VLDB 2012. The paper gives the complement, the probability of a consistent read
published:
  - { level: solid-state, is: 2.6%, within: 1% }
  - { level: one, is: 56.1%, within: 1% }
