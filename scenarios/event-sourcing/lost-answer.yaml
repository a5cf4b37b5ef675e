orrery: 2
title: "Idempotent commands: a retry after a lost response"
patterns: [event-sourcing]
terms: [idempotent command, event id, command handler]
story: >
  An idempotent command takes effect once, however often it is retried. The event store KurrentDB supports this
  through event ids. A client (terminal) sends deposits to command handlers (bank), which append them to an event
  store (ledger). Every two seconds a handler crashes, sometimes after appending but before responding, and the client
  retries on another handler. If every attempt at a deposit uses the same event id, the second handler sees that the
  deposit is already stored. With a new id per attempt, the deposit is stored twice.
result: >
  With ids derived from the command, the handlers detected {command: commands_recognised of bank} duplicate commands.
  With a new id per attempt, some deposits were stored twice.
run_for: 30s
network:
  preset: lan
  conditions:
    - { link: ledger -> bank, delay: 50ms }

system:
  terminal:
    kind: client
    operation: deposit
    value: 10
    keys: uniform items=20
    arrivals: poisson rate=50/s
    calls: { bank: { timeout: 500ms, retry: { max_attempts: 6, backoff: 10ms..100ms } } }
  bank: { kind: command-handler, count: 3, store: ledger, data: accounts }
  ledger: { kind: event-store }

variants:
  - { id: fresh, title: New id per attempt, set: { system.bank.event_ids: fresh } }
  - { id: command, title: Id derived from the command, set: {} }

faults:
  - { id: a-counter-dies, every: 2s, crash: any bank, for: 500ms }

expect:
  - { invariants: no-duplicate-writes, is: violated, variant: fresh }
  - { invariants: all, variant: command }
  - { metric: success_rate, of: terminal, at_least: 99%, variant: command }
  - { metric: commands_recognised, of: bank, at_least: 3, variant: command }

