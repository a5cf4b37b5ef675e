# undecided: not promised: the call from user to store has a cache
orrery: 1
title: Linearizability is not promised behind a cache
run_for: 6s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { store: { timeout: 400ms, cache: { ttl: 1s } } } }
  store: { kind: service, data: key-value, workers: 8 }
expect:
  - { invariants: all }
  - { invariants: linearizability }
