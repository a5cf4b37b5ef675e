orrery: 1
title: "A deposed leader appends entries that are never committed"
story: >
  The old leader resumes and appends its backlog. The new leader is cut off from the client and has nothing to commit,
  which is no violation of commit-liveness.
run_for: 34s
system:
  client:
    kind: client
    arrivals: poisson rate=20/s
    keys: uniform items=3
    mix: { get: 50%, put: 50% }
    calls: { server: { timeout: 200ms, balance: leader, retry: { max_attempts: 5, backoff: 10ms..100ms } } }
  server: { kind: raft, count: 3, transport: datagram, deduplicate: true }
faults:
  - { at: 7.257353s, pause: server-3, for: 18s }
  - { at: 10.29176s, pause: server-2, for: 15s }
  - { at: 12.260225s, partition: server-1 <-> client, for: 28s }
expect:
  - { invariants: all }
accept: [failed requests at client, leader outages at server]
