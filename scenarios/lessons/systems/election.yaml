orrery: 2
title: "Leader election: three Raft servers with long timeouts"
patterns: [leader-election]
story: >
  Three Raft servers elect a leader. Their timeouts are long, so that each step can be watched.
run_for: 6s
network: { preset: lan, stream: { retransmit_limit: 200ms } }

system:
  server:
    kind: raft
    count: 3
    election_timeout: 500ms..990ms
    heartbeat: 200ms
    disk: { sync: 100us }

expect:
  - { invariants: all }

show: { layout: ring, picture: leader-election }
