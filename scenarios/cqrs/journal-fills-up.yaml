orrery: 2
title: "Replication slot: the log grows while the connector is down"
patterns: [cqrs, publish-subscribe]
terms: [replication slot, change data capture]
story: >
  A change data capture connector reads a database's log of changes. In PostgreSQL, a replication slot makes the
  database keep each log entry until the connector has read it. A client (customer) writes to a database (orders). The
  connector (capture) publishes the logged changes to a broker (news), which feeds a read model (search). At 10 s the
  connector crashes and stays down for 30 seconds. Writes still succeed, so clients see no error, but the retained log
  keeps growing. Watch unrelayed_changes, the number of changes not yet published. In production this backlog fills
  the disk. The simulated disk has no limit.
result: >
  The database had to retain up to {unrelayed_changes of capture} unpublished changes, while
  {success_rate of customer} of the writes succeeded. The read model lagged by up to {max projection_lag of search}.
run_for: 60s
network: { preset: lan }

system:
  customer: { kind: client, arrivals: poisson rate=100/s, keys: uniform items=500, mix: { put: 100% }, calls: { orders: { timeout: 1s } } }
  orders: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  capture: { kind: relay, subscribes_to: orders, publishes_to: news, reads: capture, confirm_every: 1s }
  news: { kind: broker }
  search: { kind: read-model, subscribes_to: news, projection: { idempotent: true } }

faults:
  - { id: weekend, at: 10s, crash: capture-1, for: 30s }

knobs:
  - { path: faults.weekend.for, label: Connector downtime, values: [1s, 10s, 30s] }
  - { path: system.customer.arrivals, label: Write rate, values: [poisson rate=10/s, poisson rate=100/s] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: customer, at_least: 99.9% }
  - { metric: unrelayed_changes, of: capture, during: 0s..10s, at_most: 100 }
  - { metric: unrelayed_changes, of: capture, at_least: 2500 }
