orrery: 1
title: Hints bring a replica up to date for reads at ONE
run_for: 20s
system:
  writer: { kind: client, arrivals: poisson rate=30/s, keys: uniform items=20, mix: { put: 100% }, calls: { store: { timeout: 1s } } }
  reader: { kind: client, arrivals: poisson rate=20/s, keys: uniform items=20, mix: { get: 100% }, calls: { store: { timeout: 1s, balance: random, consistency: ONE } } }
  store: { kind: quorum-store, like: cassandra, count: 3 }
faults:
  - { at: 1ms, kill: store-3, for: 6s }
  - { at: 4s, crash: writer }
variants:
  - { id: hints, set: {} }
  - { id: no-hints, set: { system.store.hinted_handoff_enabled: false } }
expect:
  - { metric: stale_reads, of: reader, during: 11s..20s, is: 0%, variant: hints }
  - { metric: stale_reads, of: reader, during: 11s..20s, at_least: 10%, variant: no-hints }
accept: [failed requests at reader, failed requests at writer]
