orrery: 1
title: A lost disk is noticed in a store of accounts
run_for: 6s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=10, mix: { get: 50%, deposit: 50% }, value: 5, calls: { store: { timeout: 500ms } } }
  store: { kind: service, data: accounts, workers: 8 }
faults:
  - { at: 2s, crash: store }
  - { at: 2100ms, restart: store, disk: lose }
expect:
  - { invariants: all }
  - { invariants: no-lost-writes, is: violated }
