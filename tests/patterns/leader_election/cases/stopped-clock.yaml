orrery: 1
title: A leader whose clock stops with its machine serves a stale read under its lease
run_for: 2500ms
system:
  server: { kind: raft, count: 3, heartbeat: 20ms, pre_vote: true, check_quorum: true, reads: lease, deduplicate: true }
  reader: { kind: kv-client, count: 2, arrivals: constant rate=50/s, keys: uniform items=1, mix: { get: 100% },
            calls: { server: { timeout: 2s } } }
  writer: { kind: kv-client, arrivals: constant rate=50/s, keys: uniform items=1, mix: { put: 100% },
            calls: { server: { timeout: 20ms, retry: { max_attempts: 100, backoff: 1ms..5ms } } } }
faults:
  - { id: clock, at: 1s, drift: leader of server, ppm: -1000000, for: 1s }
  - { at: 1s, pause: leader of server, for: 1s }
variants:
  - { id: stopped, set: {} }
  - { id: running, set: { faults.clock.ppm: 1 } }
expect:
  - { invariants: linearizability, is: violated, variant: stopped }
  - { invariants: all, variant: running }
accept: [failed requests at reader]
