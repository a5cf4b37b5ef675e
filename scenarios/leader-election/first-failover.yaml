orrery: 2
title: "Leader election: a follower takes over from a crashed leader"
patterns: [leader-election]
terms: [leader election, Raft, election timeout, heartbeat, candidate, follower]
story: >
  Raft, the consensus algorithm in etcd and Consul, replaces a failed leader by a leader election. Three servers elect
  a leader, whose heartbeats reset the election timeout of each follower. Then the leader crashes, and its heartbeats
  stop. The follower whose timeout expires first becomes a candidate and requests votes. Two votes of three are a
  majority and make it the new leader. The old leader restarts and follows it.
result: >
  After the leader crashed, a follower took over in {leaderless_time of server during leader-dies..3s}.
run_for: 3s
network: { preset: lan }

system:
  server:
    kind: raft
    count: 3
    election_timeout: 150ms..300ms
    heartbeat: 50ms
    disk: { sync: 2ms }

faults:
  - { id: leader-dies, at: 700ms, crash: leader of server, for: 700ms }

knobs:
  - { path: system.server.election_timeout, label: Election timeout, values: [75ms..150ms, 150ms..200ms, 150ms..300ms] }
  - { path: system.server.count, label: Servers, values: [3, 5] }

expect:
  - { invariants: all }
  - { event: became_leader, of: any server, after: leader-dies, within: 700ms }

show: { layout: ring, slow_motion: [fault, became_leader] }
