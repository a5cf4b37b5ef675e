orrery: 2
title: "Election algorithms: a former leader returns to power in Bully and a ring, not in Raft"
patterns: [leader-election]
terms: [Raft, bully algorithm, ring election, heartbeat]
story: >
  Three groups of seven nodes run Raft, the bully algorithm and the Chang-Roberts ring election side by side, with the
  same heartbeat and timeouts. At 2 s each group's leader crashes. In Raft, the first node to time out asks the others
  for their votes. In Bully, it challenges all nodes with a higher id, and each of those does the same. In the ring, it
  sends its id to its successor, and every lap waits for the dead node. At 4 s the old leaders restart. Raft keeps its
  new leader, but Bully and the ring hold another election, because the highest id must lead.
result: >
  The failover took {leaderless_time of raft during crash} in Raft, {leaderless_time of bully during crash} in Bully and
  {leaderless_time of ring during crash} in the ring. It cost {election_messages of raft during crash},
  {election_messages of bully during crash} and {election_messages of ring during crash} messages.
run_for: 6s
network: { preset: lan }

system:
  raft: { kind: raft, count: 7, election_timeout: 150ms..300ms, heartbeat: 50ms }
  bully: { kind: bully, count: 7, election_timeout: 150ms..300ms, heartbeat: 50ms, answer_timeout: 50ms }
  ring: { kind: ring, count: 7, election_timeout: 150ms..300ms, heartbeat: 50ms, answer_timeout: 50ms }

faults:
  - { id: crash, at: 2s, crash: [leader of raft, leader of bully, leader of ring], for: 2s }

knobs:
  - { path: system.bully.answer_timeout, label: Bully answer timeout, values: [10ms, 50ms, 200ms] }
  - { path: system.ring.ids, label: Order of ids in the ring, values: [ascending, descending, random] }

expect:
  - { invariants: all }
  - { metric: leaderless_time, of: raft, during: 2s..4s, at_most: 900ms }
  - { metric: leaderless_time, of: bully, during: 2s..4s, at_most: 400ms }
  - { metric: leaderless_time, of: ring, during: 2s..4s, at_most: 500ms }
  - { state: role, of: bully-6, during: 3s..4s, is: leader }
  - { state: role, of: ring-6, during: 3s..4s, is: leader }
  - { state: role, of: bully-7, during: 4.5s..6s, is: leader }
  - { state: role, of: ring-7, during: 4.5s..6s, is: leader }

show: { hide: [heartbeat], slow_motion: [fault, became_leader, declared_leader] }
