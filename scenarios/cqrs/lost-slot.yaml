orrery: 2
title: "Replication slot: change data capture stops after a failover"
patterns: [cqrs, publish-subscribe]
terms: [replication slot, change data capture, standby]
story: >
  A replication slot records how far a change data capture connector has read. Before PostgreSQL 17, a standby had no
  copy of it. A client (customer) writes to a database (orders), and a connector (capture) publishes the changes to a
  broker (news). At 3 s the connector goes down for two seconds. Meanwhile an operator makes a standby the primary.
  The connector gets a new slot at the end of the log, so the changes in between are out of its reach. It can stop, or
  take a snapshot and publish duplicates. If the standbys copy the slot, it simply continues.
result: >
  Without its slot, the connector published {slot-lost: changes_relayed of capture during 5s..12s} changes after its
  restart. It published {snapshot: changes_relayed of capture during 5s..12s} with a snapshot and
  {slot-copied: changes_relayed of capture during 5s..12s} with a copied slot.
run_for: 12s
network: { preset: lan }

system:
  customer:
    kind: client
    arrivals: constant rate=50/s
    keys: uniform items=50
    mix: { put: 100% }
    calls: { orders: { timeout: 300ms, balance: leader, retry: { max_attempts: 6, backoff: 20ms..200ms } } }
  orders: { kind: database, count: 2, deduplicate: true }
  capture: { kind: relay, subscribes_to: orders, publishes_to: news, reads: capture }
  news: { kind: broker }

faults:
  - { id: outage, at: 3s, crash: capture-1, for: 2s }
  - { id: maintenance, at: 4s, switchover: primary of orders }

variants:
  - { id: slot-lost, title: The slot is lost, set: { system.capture.on_lost_position: fail } }
  - { id: snapshot, title: The connector takes a snapshot, set: { system.capture.on_lost_position: snapshot } }
  - { id: slot-copied, title: The standby copies the slot, set: { system.orders.slots.failover: true } }

expect:
  - { invariants: no-lost-writes, of: capture, is: violated, variant: slot-lost }
  - { invariants: all, variant: snapshot }
  - { invariants: all, variant: slot-copied }
  - { metric: commits_lost, of: orders, is: 0 }
  - { metric: changes_relayed, of: capture, during: 5s..12s, is: 0, variant: slot-lost }
  - { metric: changes_relayed, of: capture, during: 5s..12s, at_least: 580, variant: snapshot }
  - { metric: changes_relayed, of: capture, during: 5s..12s, at_least: 430, variant: slot-copied }
  - { metric: changes_relayed, of: capture, during: 5s..12s, at_most: 560, variant: slot-copied }
