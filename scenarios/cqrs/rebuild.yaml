orrery: 2
title: "Projection rebuild: replacing a view without downtime"
patterns: [cqrs]
terms: [projection rebuild, read model]
story: >
  A read model answers queries from a view, a table computed from a database's changes. When the view needs a new
  schema, a projection rebuild recomputes it from all past changes, as in the frameworks Marten and Axon. A writer
  (clerk) updates a database (stock), and readers (visitor) query three instances of the read model (page). At 6 s an
  admin command starts the rebuild. Each instance builds a new view while it continues to update and serve the old
  one, and switches when the new view has caught up. Watch the success rate during the switch.
result: >
  After the rebuild started, {success_rate of visitor during new-page..12s} of the queries succeeded. The p99
  projection lag was {p99 projection_lag of page}.
run_for: 12s
network: { preset: lan }

system:
  clerk:
    kind: client
    arrivals: poisson rate=200/s
    keys: uniform items=500
    mix: { put: 50%, add: 50% }
    calls:
      stock: { timeout: 500ms }
  visitor:
    kind: client
    count: 3
    arrivals: poisson rate=200/s
    keys: zipf items=500 exponent=0.99
    mix: { get: 100% }
    calls:
      page: { timeout: 300ms, balance: own }
  stock: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  page: { kind: read-model, count: 3, subscribes_to: stock, workers: 4, service_time: 500us, projection: { service_time: 1ms } }

faults:
  - { id: new-page, at: 6s, rebuild: page }

knobs:
  - { path: system.page.projection.service_time, label: Projection time per change, values: [100us, 1ms, 3ms] }

expect:
  - { invariants: all }
  - { event: rebuild_ended, of: each page, after: new-page, within: 5s }
  - { metric: success_rate, of: visitor, at_least: 99.9% }
