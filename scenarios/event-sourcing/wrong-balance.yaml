orrery: 1
title: "Audit log: time travel finds the event that caused an overdraft"
patterns: [event-sourcing]
terms: [audit log, time travel, event sourcing, event replay]
story: >
  Event sourcing, as in KurrentDB, provides an audit log: event replay reconstructs any past state. The `employer` and
  `shopper` clients use the `counter` command handlers. The `fees` client uses `fee-program`, which appends to the
  store `ledger` without a version check and sometimes overdraws an account. Record a run with `--variant careless
  --trace RUN`. Then `orrery replay RUN` marks the affected accounts, and `orrery replay RUN 2` shows the history of
  account 2, one of them at seed 1. Add `--without VERSION` to see the balance without one event.
result: >
  Without the version check, the log of {careless: events_stored of ledger} events contains an overdraft. With it, the
  store rejected {careful: append_conflicts of ledger} appends and no account was overdrawn.
run_for: 60s
network: { preset: lan }

system:
  employer: { kind: client, operation: deposit, value: 10, keys: uniform items=10, arrivals: poisson rate=30/s, calls: { counter: { timeout: 5s } } }
  shopper: { kind: client, operation: withdraw, value: 10, keys: uniform items=10, arrivals: poisson rate=30/s, calls: { counter: { timeout: 5s } } }
  fees: { kind: client, operation: withdraw, value: 5, keys: uniform items=10, arrivals: poisson rate=5/s, calls: { fee-program: { timeout: 5s } } }
  counter: { kind: command-handler, count: 2, store: ledger, data: accounts }
  fee-program: { kind: command-handler, store: ledger, data: accounts, decide_time: 200ms }
  ledger: { kind: event-store }

variants:
  - { id: careless, title: Fees without a version check, set: { system.fee-program.expects: nothing } }
  - { id: careful, title: Fees with a version check, set: {} }

expect:
  - { invariants: sound-entities, is: violated, variant: careless }
  - { invariants: all, variant: careful }
