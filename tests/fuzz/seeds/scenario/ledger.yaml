orrery: 1
title: Deposits in an event store
run_for: 500ms
system:
  payer: { kind: client, operation: deposit, value: 100, keys: uniform items=2, arrivals: poisson rate=20/s, calls: { bank: { timeout: 1s } } }
  bank: { kind: command-handler, store: ledger, data: accounts }
  ledger: { kind: event-store }
faults:
  - { at: 200ms, crash: ledger, for: 50ms }
