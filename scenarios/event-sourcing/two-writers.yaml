orrery: 2
title: "Optimistic concurrency: two writers on one aggregate"
patterns: [event-sourcing]
terms: [optimistic concurrency, aggregate, expected version, command handler, event store]
story: >
  With optimistic concurrency, a writer reads an entity (an aggregate) and sends the version it read with its write.
  An event store such as KurrentDB accepts the write only if the entity is still at this expected version. One client
  (employer) deposits into an account, and another (shopper) withdraws from it. Two command handlers (bank) each load
  the account from the event store (ledger), check the balance and append an event. Without a version check,
  concurrent withdrawals overdraw the account. With it, the second append is rejected, and the handler either returns
  an error to the client or reloads and retries.
result: >
  Without a version check the account was overdrawn. With the check and retries, the store rejected
  {again: append_conflicts of ledger} appends and the balance never fell below zero.
run_for: 30s
network: { preset: lan }

system:
  employer: { kind: client, operation: deposit, value: 10, keys: uniform items=1, arrivals: poisson rate=20/s, calls: { bank: { timeout: 5s } } }
  shopper: { kind: client, operation: withdraw, value: 10, keys: uniform items=1, arrivals: poisson rate=25/s, calls: { bank: { timeout: 5s } } }
  bank: { kind: command-handler, count: 2, store: ledger, data: accounts, decide_time: uniform 5ms..15ms }
  ledger: { kind: event-store }

variants:
  - { id: blind, title: No version check, set: { system.bank.expects: nothing } }
  - { id: refused, title: Return the conflict, set: { system.bank.conflicts: 0 } }
  - { id: again, title: Reload and retry, set: {} }

knobs:
  - { path: system.bank.decide_time, label: Command processing time, values: [1ms, uniform 5ms..15ms, 50ms] }
  - { path: system.shopper.arrivals, label: Withdrawal rate, values: [poisson rate=5/s, poisson rate=25/s, poisson rate=100/s] }

expect:
  - { invariants: valid-aggregates, is: violated, variant: blind }
  - { invariants: all, variant: refused }
  - { invariants: all, variant: again }
  - { metric: append_conflicts, of: ledger, at_least: 20, variant: again }
  - { metric: append_conflicts, of: ledger, is: 0, variant: blind }
  - { metric: success_rate, of: employer, at_least: 99%, variant: again }
  - { metric: success_rate, of: employer, at_most: 99%, variant: refused }
