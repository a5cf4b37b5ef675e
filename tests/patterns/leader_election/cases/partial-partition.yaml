orrery: 1
title: A connected majority must commit although a partition is in force
run_for: 9s
system:
  server: { kind: raft, count: 5, pre_vote: true, heartbeat: 100ms, deduplicate: true }
  client: { kind: kv-client, arrivals: constant rate=5/s, mix: { put: 100% },
            calls: { server: { timeout: 200ms, retry: { max_attempts: 5 } } } }
faults:
  - { at: 1s, transfer: leader of server, to: server-1 }
  - { at: 2s, partition: server-1 <-> server-3 and server-4 }
  - { at: 2s, isolate: server-5 }
variants:
  - { id: stuck, set: {} }
  - { id: check-quorum, set: { system.server.check_quorum: true } }
expect:
  - { invariants: commit-liveness, is: violated, variant: stuck }
  - { invariants: all, variant: check-quorum }
accept: [failed requests at client, leader outages at server]
