orrery: 1
title: A follower loads one snapshot after another unless the leader keeps its log
run_for: 9s
network:
  zones: { near: {}, far: {} }
  links: [{ between: near <-> far, latency: 2ms, bandwidth: 8Mbit/s }]
system:
  server: { kind: raft, count: 3, on: [near, near, far], pre_vote: true, snapshot_after: 20, bytes_per_key: 100KiB, deduplicate: true }
  client: { kind: kv-client, arrivals: constant rate=40/s, mix: { put: 100% }, on: [near], keys: uniform items=10,
            calls: { server: { timeout: 200ms, retry: { max_attempts: 5 } } } }
faults:
  - { at: 1ms, crash: server-3, for: 3s }
variants:
  - { id: loop, set: {} }
  - { id: trailing, set: { system.server.trailing_logs: 80 } }
  - { id: held, set: { system.server.snapshot_holds_log: true } }
expect:
  - { invariants: all }
  - { event: snapshot_installed, of: server-3, at_least: 3, variant: loop }
  - { event: snapshot_installed, of: server-3, is: 1, variant: trailing }
  - { event: snapshot_installed, of: server-3, is: 1, variant: held }
