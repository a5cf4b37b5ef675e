orrery: 2
title: "Event replay: a new subscriber sends letters for old events"
patterns: [event-sourcing]
terms: [event replay, side effect, event handler]
story: >
  Event replay processes stored events again from the beginning. It is harmful when events trigger side effects, such
  as sending letters, as Axon Framework users have reported. A client (customer) sends deposits to a service (bank),
  which records them in an event store (ledger). At 30 s a new event handler (letters) is deployed to send a letter
  for each deposit. If its subscription starts at the earliest event, it sends a letter for every deposit ever made.
  If it starts at the end of the log, it handles only new deposits.
result: >
  The handler sent {first: events_handled of letters} letters when it started from the earliest event, and
  {now: events_handled of letters} when it started from the latest.
run_for: 40s
network: { preset: lan }

system:
  customer: { kind: client, operation: deposit, value: 10, keys: uniform items=40, arrivals: poisson rate=50/s, calls: { bank: { timeout: 5s } } }
  letters: { kind: event-handler, subscribes_to: ledger, begins_at: 30s, service_time: 1ms, max_in_flight: 100 }
  bank: { kind: command-handler, count: 2, store: ledger, data: accounts }
  ledger: { kind: event-store }

variants:
  - { id: first, title: Start from earliest, set: {} }
  - { id: now, title: Start from latest, set: { system.letters.start_from: latest } }

expect:
  - { invariants: no-old-events, is: violated, variant: first }
  - { invariants: all, variant: now }
  - { metric: events_handled, of: letters, variant: first, at_least: 3 times now }
