# undecided: none was exercised
orrery: 1
title: A run that exercises no invariant is undecided
run_for: 6s
system:
  user: { kind: client, arrivals: constant rate=1/h, mix: { get: 100% }, calls: { store: { timeout: 500ms } } }
  store: { kind: service, data: key-value, workers: 8 }
faults:
  - { at: 0s, crash: store }
expect:
  - { invariants: all }
