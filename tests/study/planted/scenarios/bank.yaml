orrery: 1
title: Two command handlers on an event store
run_for: 6s
system:
  employer:
    kind: client
    operation: deposit
    value: 10
    keys: uniform items=8
    arrivals: poisson rate=15/s
    calls: { bank: { timeout: 200ms, retry: { max_attempts: 4, backoff: 10ms..100ms } } }
  shopper:
    kind: client
    operation: withdraw
    value: 10
    keys: uniform items=8
    arrivals: poisson rate=20/s
    calls: { bank: { timeout: 200ms, retry: { max_attempts: 4, backoff: 10ms..100ms } } }
  bank: { kind: command-handler, count: 2, store: ledger, data: accounts, decide_time: 1ms }
  ledger: { kind: event-store }
