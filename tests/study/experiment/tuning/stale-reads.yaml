orrery: 1
title: Reads from any server are fast but stale
run_for: 2s
system:
  server: { kind: raft, count: 3 }
  client:
    kind: kv-client
    count: 3
    arrivals: poisson rate=40/s
    keys: uniform items=2
    mix: { get: 70%, put: 30% }
    calls: { server: { timeout: 500ms } }
expect:
  - { invariants: all }
  - { metric: latency, stat: mean, of: client, at_most: 1us }
