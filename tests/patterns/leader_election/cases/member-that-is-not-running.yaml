orrery: 1
title: A voter that never starts costs the quorum, and a learner does not
run_for: 4s
system:
  server: { kind: raft, count: 2, initial_members: 1, deduplicate: true }
  client: { kind: kv-client, arrivals: constant rate=20/s, mix: { put: 100% },
            calls: { server: { timeout: 200ms, retry: { max_attempts: 5 } } } }
faults:
  - { at: 500ms, crash: server-2 }
  - { id: add, at: 1s, join: server-2 }
variants:
  - { id: voter, set: { faults.add.as: voter } }
  - { id: learner, set: { faults.add.as: learner } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: client, during: 1500ms..4s, is: 0%, variant: voter }
  - { metric: success_rate, of: client, during: 1500ms..4s, is: 100%, variant: learner }
accept: [failed requests at client, leader outages at server]
