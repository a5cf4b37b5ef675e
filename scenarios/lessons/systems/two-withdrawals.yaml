orrery: 2
title: "Optimistic concurrency: two withdrawals at the same time"
patterns: [event-sourcing]
story: >
  An account holds 50 coins. Two shoppers withdraw 40 each at the same time, through different command handlers.
run_for: 5150ms
network: { preset: lan }

system:
  employer:
    kind: client
    operation: deposit
    value: 50
    keys: uniform items=1
    arrivals: closed think=2500ms
    calls:
      bank: { timeout: 2s }
  shopper:
    kind: client
    count: 2
    operation: withdraw
    value: 40
    keys: uniform items=1
    arrivals: closed think=3500ms
    calls:
      bank: { timeout: 2s, balance: own }
  bank: { kind: command-handler, count: 2, store: store, data: accounts, decide_time: uniform 200ms..800ms }
  store: { kind: event-store }

expect:
  - { invariants: all }

show: { layout: layers }
