orrery: 1
title: Versions of unrelated stores do not count as stale reads
run_for: 6s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { store: { timeout: 500ms } } }
  other: { kind: client, count: 2, arrivals: poisson rate=200/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { busy: { timeout: 500ms } } }
  store: { kind: service, data: key-value, workers: 8 }
  busy: { kind: service, data: key-value, workers: 8 }
expect:
  - { invariants: all }
  - { metric: stale_reads, of: user, is: 0% }
