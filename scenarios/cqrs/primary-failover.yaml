orrery: 2
title: "Failover: asynchronous replication loses the last commits"
patterns: [cqrs]
terms: [asynchronous replication, synchronous replication, standby]
story: >
  With asynchronous replication, the default in PostgreSQL, a primary acknowledges a write before any standby has it.
  A client (customer) writes to a database (orders) with one primary and two standbys. At 3 s the primary is cut off
  from its standbys, and one second later it crashes. The most advanced standby becomes the new primary. It lacks the
  writes of that last second, although the client has seen them succeed. With synchronous replication those writes
  wait for a standby, so they fail or are retried instead of being lost. Compare commits_lost and the write latency.
result: >
  The failover lost {asynchronous: commits_lost of orders} acknowledged writes with asynchronous commit, and
  {synchronous: commits_lost of orders} with synchronous commit. Before the fault, the median write took
  {asynchronous: p50 latency of customer during 0s..3s} and {synchronous: p50 latency of customer during 0s..3s}.
run_for: 12s
network: { preset: lan }

system:
  customer:
    kind: client
    arrivals: constant rate=50/s
    keys: uniform items=20
    mix: { put: 100% }
    calls: { orders: { timeout: 300ms, balance: leader, retry: { max_attempts: 4, backoff: 50ms..200ms } } }
  orders: { kind: database, count: 3, failover: { after: 2s }, deduplicate: true }

faults:
  - { id: cut, at: 3s, partition: orders-1 <-> orders-2 and orders-3, for: 1500ms }
  - { id: crash, at: 4s, crash: orders-1, for: 4s }

variants:
  - { id: asynchronous, title: Asynchronous commit, set: { system.orders.commit: asynchronous } }
  - { id: synchronous, title: Synchronous commit, set: { system.orders.commit: synchronous } }

knobs:
  - { path: system.orders.failover.after, label: Failure detection, values: [1s, 2s, 3s] }

expect:
  - { invariants: no-lost-writes, is: violated, variant: asynchronous }
  - { invariants: all, variant: synchronous }
  - { metric: standby_promotions, of: orders, is: 1 }
  - { metric: commits_lost, of: orders, at_least: 45, variant: asynchronous }
  - { metric: commits_lost, of: orders, is: 0, variant: synchronous }
  - { metric: success_rate, of: customer, during: 7s..11s, at_least: 99% }
accept: [failed requests at customer]
