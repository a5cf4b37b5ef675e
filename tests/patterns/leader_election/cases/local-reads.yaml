orrery: 1
title: A deposed leader serves stale local reads
run_for: 3s
system:
  server: { kind: raft, count: 3, deduplicate: true }
  reader: { kind: kv-client, arrivals: constant rate=40/s, keys: uniform items=1, mix: { get: 100% },
            calls: { server: { timeout: 100ms, retry: { max_attempts: 10, backoff: 10ms..50ms } } } }
  writer: { kind: kv-client, arrivals: constant rate=10/s, keys: uniform items=1, mix: { put: 100% },
            calls: { server: { timeout: 100ms, retry: { max_attempts: 10, backoff: 10ms..50ms } } } }
faults:
  - { at: 1s, partition: leader of server <-> others of server, for: 1500ms }
variants:
  - { id: read-index }
  - { id: leader-local, set: { system.server.reads: leader-local } }
expect:
  - { invariants: all }
  - { invariants: linearizability, is: violated, variant: leader-local }
