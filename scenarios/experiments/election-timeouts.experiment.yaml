experiment: 2
title: "Raft election timeout: the range determines the failover time"
story: >
  The leader of five Raft servers crashes. Each follower picks a random election timeout from a range. With a narrow
  range, several followers become candidates together and split the vote, often repeatedly. A wider range prevents
  most split votes. Shorter timeouts restore a leader sooner, until they approach the duration of one round of voting.
scenario: experiments/raft-elections
vary:
  - system.server.election_timeout: [150ms..155ms, 150ms..175ms, 150ms..200ms, 150ms..300ms, 12ms..24ms]
    system.server.heartbeat: [75ms, 75ms, 75ms, 75ms, 6ms]
seeds: 1..1000
measures:
  - min election_time of server during leader-dies..12s as time without a leader
  # With 12ms..24ms a new leader is often deposed immediately. The shortest election of such a run is too optimistic.
  - mean election_time of server during leader-dies..12s as time per election
judged: false
source: >
  Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version), 2014, figure 16 and
  section 9.3
published:
  - { level: 150ms..300ms, stat: mean, is: 181ms, within: 5% }
  - { level: 150ms..300ms, stat: p50, is: 171ms, within: 5% }
  - { level: 150ms..300ms, stat: p90, is: 244ms, within: 5% }
  - { level: 150ms..300ms, stat: p99, is: 415ms, within: 15% }
  - { level: 150ms..200ms, stat: mean, is: 156ms, within: 10% }
  - { level: 150ms..200ms, stat: max, is: 513ms, within: 15% }
  - { level: 150ms..155ms, stat: p50, is: 287ms, within: 30% }
  - level: 12ms..24ms
    measure: time per election
    stat: mean
    is: 35ms
    within: 30%
    because: The model elects more slowly than the paper's cluster when timeouts are close to the disk write time.
  - level: 12ms..24ms
    measure: time per election
    stat: max
    is: 152ms
    within: 30%
    because: The model is slower at this level, and the maximum of 1,000 runs varies widely with the seeds.
