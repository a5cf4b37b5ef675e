orrery: 1
title: Deposits with fresh event ids are stored twice
run_for: 11s
network: { preset: lan, conditions: [{ link: ledger -> bank, delay: 50ms }] }
system:
  terminal:
    kind: client
    operation: deposit
    value: 10
    keys: increasing
    arrivals: constant rate=50/s
    calls: { bank: { timeout: 500ms, retry: { max_attempts: 6, backoff: 10ms..100ms } } }
  bank: { kind: command-handler, count: 3, store: ledger, data: accounts }
  ledger: { kind: event-store }
faults:
  - { every: 2s, crash: any bank, for: 500ms }
  - { at: 8500ms, stop: terminal }
variants:
  - { id: flawed, set: { system.bank.event_ids: fresh } }
  - { id: correct }
expect:
  - { invariants: all }
