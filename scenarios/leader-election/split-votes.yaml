orrery: 2
title: "Split vote: similar election timeouts delay the election"
patterns: [leader-election]
terms: [split vote, election timeout]
story: >
  A split vote is a Raft election in which no candidate gets a majority. The cluster has five servers, and its leader
  crashes every two seconds. A follower becomes a candidate when it has not heard from a leader for a set time, its
  election timeout. If these timeouts are nearly equal, the followers become candidates together, each votes for
  itself, and the election must be repeated. Raft and etcd therefore randomize the timeout over a wide range, so that
  one candidate usually wins before the next times out. Compare how long elections take with a narrow and a wide
  range; figure 16 of the Raft paper measures the same effect.
result: >
  The median election time was {narrow: p50 election_time of server} in the narrow variant and
  {wide: p50 election_time of server} in the wide variant.
run_for: 22s
network: { preset: lan }

system:
  server:
    kind: raft
    count: 5
    election_timeout: 150ms..300ms
    heartbeat: 50ms
    disk: { sync: uniform 1ms..3ms }

faults:
  - { id: leader-dies, every: 2s, crash: leader of server, for: 300ms, optional: true }

variants:
  - { id: narrow, title: Narrow timeout range, set: { system.server.election_timeout: 150ms..152ms } }
  - { id: wide, title: Wide timeout range, set: { system.server.election_timeout: 150ms..300ms } }

knobs:
  - path: system.server.election_timeout
    label: Election timeout
    values: [150ms..152ms, 150ms..155ms, 150ms..200ms, 150ms..300ms]
  - { path: system.server.count, label: Servers, values: [3, 5, 9] }
  - { path: system.server.disk.sync, label: Fsync time, values: [0.1ms, uniform 1ms..3ms, 10ms] }

expect:
  - { invariants: all }
  - { metric: split_votes, of: server, at_least: 10, variant: narrow }
  - { metric: split_votes, of: server, at_most: 5, variant: wide }
  - { metric: election_time, of: server, stat: p50, at_least: 250ms, variant: narrow }
  - { metric: election_time, of: server, stat: p50, at_most: 300ms, variant: wide }
accept: [leader outages at server]

show: { layout: ring, hide: [heartbeat], slow_motion: [campaign_started, became_leader] }
