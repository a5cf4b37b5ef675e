orrery: 2
title: "Leader election: three Raft servers choose a leader"
patterns: [leader-election]
terms: [leader election, Raft, election timeout, heartbeat, candidate, follower]
story: >
  Raft, the consensus algorithm in etcd and Consul, begins with a leader election. The three nodes of the server group
  start as followers, each with a randomized election timeout. The first server to time out becomes a candidate, votes
  for itself and requests votes from the others. Two votes of three are a majority and make it the leader. Its
  heartbeats then reset the followers' timeouts, which prevents further elections. The run is small enough to follow
  every message.
result: >
  The cluster had no leader for {leaderless_time of server}.
run_for: 1s
network: { preset: lan }

system:
  server:
    kind: raft
    count: 3
    election_timeout: 150ms..300ms
    heartbeat: 50ms
    disk: { sync: uniform 1ms..3ms }

knobs:
  - { path: system.server.election_timeout, label: Election timeout, values: [75ms..150ms, 150ms..200ms, 150ms..300ms] }
  - { path: system.server.count, label: Servers, values: [1, 3, 5] }

expect:
  - { invariants: all }
  # The first timeout expires within 300 ms; a 1 s run allows for two split votes.
  - { event: became_leader, of: any server }

show: { layout: ring, slow_motion: [campaign_started, became_leader] }
