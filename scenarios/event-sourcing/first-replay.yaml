orrery: 2
title: "Event replay: a crashed service rebuilds a balance from its events"
patterns: [event-sourcing]
terms: [event sourcing, event replay, event store, command handler]
story: >
  Event sourcing, as in KurrentDB, stores each change as an event instead of overwriting the current state. Two
  clients (depositor, spender) use one bank account. For each command, a command handler (handler) computes the
  balance by event replay: it reads the account's events from the event store (store) and applies them in order. It
  then checks the command and appends a new event. The handler crashes shortly before 5 s and restarts a second later.
  No money is lost, because the events are all that it needs to compute the balance again.
result: >
  After the crash the handler replayed {min events_loaded of handler during 6s..10s} events, and {success_rate of depositor} of the
  deposits succeeded.
run_for: 10s
network: { preset: lan }

system:
  depositor:
    kind: client
    operation: deposit
    value: 50
    keys: uniform items=1
    arrivals: closed think=2s
    calls:
      handler: { timeout: 1s }
  spender:
    kind: client
    operation: withdraw
    value: 20
    keys: uniform items=1
    arrivals: closed think=2400ms
    calls:
      handler: { timeout: 1s }
  handler: { kind: command-handler, store: store, data: accounts }
  store: { kind: event-store }

faults:
  - { id: handler-crashes, at: 4900ms, crash: handler, for: 1s }

expect:
  - { invariants: all }
  - { metric: events_loaded, stat: min, of: handler, during: 6s..10s, is: 4 }
  - { metric: success_rate, of: depositor and spender, is: 100% }

show: { layout: layers, slow_motion: [fault], claim: max events_loaded of handler }
