orrery: 2
title: "Program node: five servers replace a crashed leader"
story: >
  Leader election as in Raft, without a log: a server that hears no heartbeat asks the others for their votes. The
  servers are your program: run this scenario with --node server=election.py.
patterns: [leader-election]
run_for: 6s

system:
  server: { kind: program, count: 5, elects_leader: true, settings: { heartbeat: 50ms, timeout: 150ms } }

faults:
  - { id: leader-dies, at: 2s, crash: leader of server, for: 2s }

expect:
  - { metric: leaderless_time, of: server, during: 2s..6s, at_most: 1500ms }
