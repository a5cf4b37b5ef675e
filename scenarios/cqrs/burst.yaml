orrery: 2
title: "Projection lag: a write burst leaves the read model stale"
patterns: [cqrs]
terms: [projection lag, projection, stale read]
story: >
  A projection, as in the .NET library Marten, applies a database's changes to a read model, a copy used for queries.
  Its delay, the projection lag, grows when writes arrive too fast. Clients (customer) write 150 changes a second to a
  database (orders). The read model (page) can apply at most 250 a second, and serves readers (visitor). From 5 s to 9
  s the write rate triples. The database keeps up, but the read model builds a backlog. Watch how long stale reads,
  which return outdated data, continue after the burst ends.
result: >
  The success rate of writes was {success_rate of customer}. From 1 s to 5 s, {stale_reads of visitor during 1s..5s}
  of the reads were stale; from 9 s to 19 s, {stale_reads of visitor during 9s..19s} were.
run_for: 30s
network: { preset: lan }

system:
  customer:
    kind: client
    count: 5
    arrivals: poisson rate=30/s
    keys: uniform items=500
    mix: { put: 100% }
    calls:
      orders: { timeout: 500ms }
  visitor:
    kind: client
    count: 2
    arrivals: poisson rate=50/s
    keys: uniform items=500
    mix: { get: 100% }
    calls:
      page: { timeout: 500ms }
  orders: { kind: service, data: key-value, workers: 8, service_time: 2ms }
  page: { kind: read-model, subscribes_to: orders, projection: { service_time: 4ms, batch: 20 } }

faults:
  - { id: burst, during: 5s..9s, overload: customer, factor: 3 }

knobs:
  - { path: system.page.projection.service_time, label: Projection time per change, values: [1ms, 2ms, 4ms, 6ms] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: customer, at_least: 99.9% }
  - { metric: projection_lag, stat: p99, of: page, during: 1s..5s, at_most: 400ms }
  - { metric: projection_lag, stat: max, of: page, at_least: 2s }
  - { metric: projection_lag, stat: p99, of: page, during: 25s..30s, at_most: 400ms }
