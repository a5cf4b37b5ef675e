orrery: 1
title: A slowdown delays a kind that has no service time
run_for: 4s
system:
  client: { kind: kv-client, arrivals: poisson rate=50/s, calls: { server: { timeout: 500ms } } }
  server: { kind: raft, count: 3 }
faults:
  - { at: 2s, slow: server, factor: 11, for: 1s }
expect:
  - { invariants: all }
  - { metric: latency, stat: p50, of: client, during: 2200ms..3s, at_least: 30ms }
  - { metric: latency, stat: p50, of: client, during: 3200ms..4s, at_most: 10ms }
accept: [failed requests at client]
