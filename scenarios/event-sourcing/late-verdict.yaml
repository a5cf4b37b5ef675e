orrery: 1
title: "Parked events: a late response parks an event twice"
patterns: [event-sourcing]
terms: [parked event, poison event]
story: >
  A response that arrives after the delivery deadline can duplicate a parked event, as reported for KurrentDB. The
  `customer` client deposits through `bank` into the event store `ledger`, which allows the `auditor` handlers one
  second per event. A handler needs 1.5 s to fail on a poison event of account 7, and then requests parking. By then
  the store has redelivered the event. If the store acts on late responses, it parks the event twice, and a replay
  would process it twice.
result: >
  The parked list had {obeyed: events_parked of ledger} entries when late responses were accepted, and
  {ignored: events_parked of ledger} when they were ignored.
run_for: 60s
network: { preset: lan }

system:
  customer: { kind: client, operation: deposit, value: 10, keys: uniform items=20, arrivals: poisson rate=4/s, calls: { bank: { timeout: 5s } } }
  auditor:
    kind: event-handler
    follows: ledger
    count: 8
    max_in_flight: 1
    service_time: 100ms
    poison_key: 7
    poison_time: 1500ms
    on_poison: park
    calls: { bank: { timeout: 1s } }
  bank: { kind: command-handler, store: ledger, data: accounts }
  ledger: { kind: event-store, delivery: { deadline: 1s, max_attempts: 2 } }

variants:
  - { id: obeyed, title: Accept late responses, set: { system.ledger.delivery.late_answers: obeyed } }
  - { id: ignored, title: Ignore late responses, set: {} }

expect:
  - { invariants: all }
  - { metric: events_parked, of: ledger, variant: obeyed, at_least: 1.5 times ignored }
  - { metric: late_answers, of: ledger, at_least: 5, variant: ignored }
