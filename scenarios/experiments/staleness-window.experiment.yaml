experiment: 2
title: "Partial quorums: the delay until 99.9% of reads see a write"
story: >
  A Dynamo-style store has three replicas, and each read and write waits for only one of them. Clients pause between a
  write and the following read. The pauses are 15% below and 15% above the published delay at which 0.1% of reads are
  stale, first for SSDs and then for spinning disks.
scenario: experiments/bounded-staleness
vary:
  - system.user.arrivals: [closed think=1572us, closed think=2128us, closed think=38675us, closed think=52325us]
    variant: [solid-state, solid-state, one, one]
    run_for: [6s, 24s, 150s, 1000s]
seeds: 1..8
measures: [own_writes_missed of user as stale read rate]
judged: false
source: >
  Bailis, Venkataraman, Franklin, Hellerstein & Stoica, Probabilistically Bounded Staleness for Practical Partial
  Quorums, VLDB 2012: 1.85 ms with SSDs and 45.5 ms with spinning disks
published:
  - { level: closed think=1572us, is: at least 0.1% }
  - { level: closed think=2128us, is: at most 0.1% }
  - { level: closed think=38675us, is: at least 0.1% }
  - level: closed think=52325us
    is: at most 0.1%
    because: >-
      The bound lies inside the 95% confidence interval. The simulated delay is about 15% longer than the published
      one, which is at the edge of the tolerance.
