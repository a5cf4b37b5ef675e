orrery: 2
title: "Bully algorithm: a network partition produces two leaders"
patterns: [leader-election]
terms: [bully algorithm, network partition, split brain, quorum]
story: >
  In the bully algorithm, the running node with the highest id leads, and a node that does not answer is assumed to
  have crashed. At 2 s a network partition separates server-1 and server-2 from the other three, which keep server-5
  as their leader. No higher node answers server-2, so it declares itself leader too. This split brain lasts until the
  partition heals at 5 s. Raft, in the second group, suffers the same partition. Its minority lacks a quorum and
  elects no leader.
result: >
  Bully had two leaders for {split_brain_time of server}. Elections that Raft's minority won:
  {elections of raft during cut}.
run_for: 7s
network: { preset: lan }

system:
  server: { kind: bully, count: 5, election_timeout: 150ms..300ms, heartbeat: 50ms, answer_timeout: 50ms }
  raft: { kind: raft, count: 5, election_timeout: 150ms..300ms, heartbeat: 50ms, pre_vote: true }

faults:
  - { id: cut, at: 2s, partition: server-1 and server-2 <-> others of server, for: 3s }
  - { id: raft-cut, at: 2s, partition: 2 follower of raft <-> others of raft, for: 3s }

knobs:
  - { path: faults.cut.for, label: Partition duration, values: [100ms, 1s, 3s] }
  - { path: system.server.election_timeout, label: Election timeout, values: [150ms..300ms, 1s..2s] }

expect:
  - { invariants: single-leader, is: violated }
  - { invariants: highest-id-wins }
  - { invariants: election-safety }
  - { metric: split_brain_time, of: server, at_least: 2.5s }
  - { metric: split_brain_time, of: server, during: 5.1s..7s, is: 0s }
  - { state: role, of: server-5, during: 1s..7s, is: leader }
  - { metric: elections, of: raft, during: 2s..5s, is: 0 }

show: { hide: [heartbeat], slow_motion: [fault, declared_leader, leadership_yielded] }
