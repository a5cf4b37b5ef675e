orrery: 1
title: A command handler resends soon after its store is killed
run_for: 4s
system:
  user: { kind: client, operation: deposit, value: 10, keys: uniform items=40, arrivals: poisson rate=50/s, calls: { bank: { timeout: 20s } } }
  bank: { kind: command-handler, store: journal, timeout: 10s }
  journal: { kind: event-store }
faults:
  - { at: 1s, kill: journal, for: 400ms }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, at_least: 100% }
  - { metric: latency, stat: max, of: user, at_most: 1s }
