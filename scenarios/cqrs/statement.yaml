orrery: 2
title: "CQRS with event sourcing: a stale account balance"
patterns: [cqrs, event-sourcing]
terms: [CQRS, materialized view, session token]
story: >
  CQRS separates writes from queries. Axon Framework combines it with event sourcing, which stores every change as an
  event. Clients (customer) send deposits and withdrawals through routers (counter) to command handlers (bank), which
  append events to an event store (journal). Balance queries go to read models (page). Each holds a materialized view:
  balances precomputed from those events. A query just after a payment may return the old balance. With a session
  token, the query carries the latest data version that the client has seen. If a read model is behind that version,
  the router tries the other read models, then a command handler. Compare how often a returned balance omits
  the customer's own payment.
result: >
  Reads missed the customer's own payment in {whatever: own_writes_missed of customer} of the cases without session
  tokens and {seen: own_writes_missed of customer} with them.
run_for: 20s
network: { preset: lan }

system:
  customer:
    kind: client
    count: 10
    arrivals: closed think=exponential mean=20ms
    keys: uniform items=3
    mix: { get: 80%, deposit: 15%, withdraw: 5% }
    value: 10
    calls: { counter: { timeout: 2s } }
  counter: { kind: query-router, count: 2, primary: bank, calls: { bank: { timeout: 1s }, page: { timeout: 500ms, balance: random } } }
  bank: { kind: command-handler, count: 2, store: journal, data: accounts, snapshot_every: 50 }
  journal: { kind: event-store }
  page: { kind: read-model, count: 3, subscribes_to: journal, workers: 4, service_time: 500us, projection: { service_time: exponential mean=5ms, batch: 10 } }

variants:
  - { id: whatever, title: No session token, set: { system.counter.on_stale: any } }
  - { id: seen, title: Session token, set: { system.customer.session: true } }

expect:
  - { invariants: all }
  - { metric: own_writes_missed, of: customer, at_least: 1%, variant: whatever }
  - { metric: own_writes_missed, of: customer, is: 0%, variant: seen }
