orrery: 1
title: With clock skew, a single client misses its own writes at QUORUM
run_for: 10s
system:
  user: { kind: client, arrivals: poisson rate=30/s, keys: uniform items=20, mix: { get: 50%, put: 50% }, session: true,
          calls: { db: { timeout: 1s, consistency: QUORUM } } }
  db: { kind: quorum-store, like: cassandra, count: 3 }
faults:
  - { at: 1s, skew: db-1, by: 5s }
expect:
  - { invariants: read-your-writes, is: violated }
  - { metric: stale_reads, of: user, during: 0s..1s, is: 0% }
  - { metric: stale_reads, of: user, at_least: 10% }
  - { metric: own_writes_missed, of: user, at_least: 10% }
accept: [lost writes at db]
