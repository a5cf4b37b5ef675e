orrery: 2
title: "Audit log: time travel finds the event that caused an overdraft"
patterns: [event-sourcing]
terms: [audit log, time travel, event sourcing, event replay]
story: >
  Event sourcing, as in the database KurrentDB, stores every change as an event, which provides an audit log. Event
  replay can then reconstruct any past state (time travel). Clients (employer, shopper) deposit and withdraw through a
  service (counter) that writes to an event store (ledger). Another client (fees) charges fees through a faulty
  service (fee-program), which does not check for concurrent changes and sometimes overdraws an account. To
  investigate, run this scenario with "--variant careless --trace RUN", where RUN names the recording. Then
  "orrery replay RUN" marks the overdrawn accounts. With random seed 1 these include account 2, and
  "orrery replay RUN 2" shows its history. Add "--without VERSION" to recompute the balance without the event that has
  that version number.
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
  - { invariants: valid-aggregates, is: violated, variant: careless }
  - { invariants: all, variant: careful }

