orrery: 1
title: The recovery of one event store leaves the money in transit of another as it is
run_for: 3s
system:
  payer: { kind: client, operation: deposit, value: 100, keys: uniform items=1, arrivals: constant rate=10/s, calls: { counter: { timeout: 1s } } }
  sender: { kind: client, operation: send, value: 1, keys: uniform items=1, arrivals: constant rate=7/s, calls: { counter: { timeout: 1s } } }
  counter: { kind: command-handler, store: ledger, data: accounts }
  ledger: { kind: event-store }
  saver: { kind: client, operation: deposit, value: 5, keys: uniform items=1, arrivals: constant rate=1/s, calls: { teller: { timeout: 1s } } }
  teller: { kind: command-handler, store: vault, data: accounts }
  vault: { kind: event-store }
faults:
  - { at: 2500ms, crash: vault, for: 100ms }
expect:
  - { invariants: all }
  - { metric: money_in_transit, of: ledger, is: 20 }
  - { metric: money_in_transit, of: ledger and vault, is: 20 }
