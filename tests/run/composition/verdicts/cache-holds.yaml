orrery: 1
title: Behind a cache the weaker guarantee holds
run_for: 6s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, put: 25%, add: 25% }, calls: { shop: { timeout: 500ms } } }
  shop: { kind: service, count: 2, workers: 8, calls: { store: { timeout: 400ms, cache: { ttl: 1s } } } }
  store: { kind: service, data: key-value, workers: 8 }
expect:
  - { invariants: all }
  - { invariants: no-lost-writes }
  - { metric: stale_reads, of: user, at_least: 10% }
