orrery: 2
title: "Change data capture: a restarted connector sends duplicates"
patterns: [cqrs, event-sourcing, publish-subscribe]
terms: [change data capture, idempotent projection, checkpoint]
story: >
  A change data capture connector such as Debezium publishes each entry of a database's log at least once. A client
  (customer) sends deposits to a service (bank), which records them in an event store (journal). The connector
  (messenger) publishes them to a broker (news), from which a read model (page) computes balances. Every nine seconds
  the connector crashes. It resumes from its checkpoint, the last log position it saved, and so publishes some events
  again. If the read model applies every message, it counts those deposits twice. If it checks each event's version
  number and ignores duplicates, it counts each deposit once. This is called an idempotent projection.
result: >
  The connector published {adds: changes_relayed of messenger} messages for {adds: events_stored of journal} events.
  The idempotent projection applied {knows: changes_applied of page}.
run_for: 30s
network: { preset: lan }

system:
  customer: { kind: client, operation: deposit, value: 10, keys: uniform items=50, arrivals: poisson rate=100/s, calls: { bank: { timeout: 1s } } }
  bank: { kind: command-handler, count: 2, store: journal, data: accounts }
  journal: { kind: event-store }
  messenger: { kind: relay, subscribes_to: journal, publishes_to: news, reads: capture, commit_every: 2s }
  news: { kind: broker }
  page: { kind: read-model, subscribes_to: news }

faults:
  - { every: 9s, crash: messenger-1, for: 500ms }

variants:
  - { id: adds, title: Apply every message, set: { system.page.projection.idempotent: false } }
  - { id: knows, title: Deduplicate by version, set: { system.page.projection.idempotent: true } }

expect:
  - { invariants: view-matches-source, is: violated, variant: adds }
  - { invariants: entity-order, is: violated, variant: adds }
  - { invariants: all, variant: knows }
  - { metric: success_rate, of: customer, at_least: 99.9% }

