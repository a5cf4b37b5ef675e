orrery: 1
title: A leader whose loop waits for a slow disk is replaced
run_for: 4s
system:
  server: { kind: raft, count: 3, pre_vote: true, check_quorum: true, disk: { sync: 2ms }, deduplicate: true }
  client: { kind: kv-client, arrivals: constant rate=20/s, mix: { put: 100% },
            calls: { server: { timeout: 200ms, retry: { max_attempts: 5 } } } }
faults:
  - { during: 1s..4s, slow: leader of server, what: disk, factor: 500 }
variants:
  - { id: blocking, set: { system.server.blocking_sync: true } }
  - { id: etcd, set: { system.server.kind: etcd } }
  - { id: separate, set: {} }
expect:
  - { invariants: all }
  - { metric: elections, of: server, during: 1s..4s, at_least: 1, variant: blocking }
  - { metric: elections, of: server, during: 1s..4s, at_least: 1, variant: etcd }
  - { metric: elections, of: server, during: 1s..4s, is: 0, variant: separate }
