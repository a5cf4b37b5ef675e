orrery: 2
title: "Outbox relays: two pollers duplicate or reorder messages"
patterns: [cqrs, publish-subscribe]
terms: [outbox relay, polling publisher]
story: >
  An outbox relay, or polling publisher, publishes messages that wait in a database table, the outbox. A client
  (customer) writes to a database (orders). Two relays (messenger) publish its outbox to a broker (news), which feeds
  a read model (page), a copy of the data that serves queries. Without coordination both relays publish every message.
  If each relay locks the rows it takes, as with PostgreSQL's SKIP LOCKED, there are no duplicates. But one relay can
  overtake the other, so two changes to the same key can arrive out of order. Assigning each key to one relay prevents
  both problems. Watch the invariant that checks the order of each key's changes.
result: >
  The relays published {everything: changes_relayed of messenger} messages without coordination and
  {lines: changes_relayed of messenger} with row locks, some of them out of order. Partitioning by key preserved the
  order.
run_for: 20s
network: { preset: lan }

system:
  customer: { kind: client, arrivals: poisson rate=200/s, keys: uniform items=20, mix: { put: 100% }, calls: { orders: { timeout: 1s } } }
  orders: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  messenger: { kind: relay, count: 2, subscribes_to: orders, publishes_to: news, batch: 15, service_time: 1ms }
  news: { kind: broker }
  page: { kind: read-model, subscribes_to: news }

variants:
  - { id: everything, title: No coordination, set: { system.messenger.shares: nothing } }
  - { id: lines, title: Row locks, set: { system.messenger.shares: messages } }
  - { id: orders, title: Partitioned by key, set: { system.messenger.shares: entities } }

knobs:
  - { path: system.messenger.count, label: Relays, range: 1..5 }

expect:
  - { invariants: view-matches-source, is: violated, variant: everything }
  - { invariants: entity-order, is: violated, variant: everything }
  - { invariants: view-matches-source, is: violated, variant: lines }
  - { invariants: entity-order, is: violated, variant: lines }
  - { invariants: all, variant: orders }
  - { metric: changes_relayed, of: messenger, variant: everything, at_least: 1.8 times orders }
