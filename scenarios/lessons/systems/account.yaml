orrery: 2
title: "Event sourcing: deposits and withdrawals on one account"
patterns: [event-sourcing]
story: >
  An employer deposits 50 coins and a shopper withdraws 30, both at random times. The bank stores each change as an event.
run_for: 14s
network: { preset: lan }

system:
  employer:
    kind: client
    operation: deposit
    value: 50
    keys: uniform items=1
    arrivals: closed think=uniform 2600ms..3600ms
    calls:
      bank: { timeout: 1s }
  shopper:
    kind: client
    operation: withdraw
    value: 30
    keys: uniform items=1
    arrivals: closed think=uniform 1s..2500ms
    calls:
      bank: { timeout: 1s }
  bank: { kind: command-handler, store: store, data: accounts }
  store: { kind: event-store }

expect:
  - { invariants: all }

show: { layout: layers }
