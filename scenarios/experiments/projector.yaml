orrery: 2
title: "Projection lag: a read model behaves as an M/M/1 queue"
patterns: [cqrs, queueing]
terms: [projection lag, M/M/1 queue, read model]
story: >
  A read model is a copy of a database, kept for queries, such as a search index. Projection lag is the time until a
  database write appears in that copy. A client (user) writes to the database (store) at random times, 80 per second
  on average. The read model (page) applies one change at a time, at 100 per second on average. It is therefore an
  M/M/1 queue: one worker, with random arrival and processing times. The predicted mean lag is 1 / (100 - 80) seconds,
  or 50 ms. At 95 writes per second it is 200 ms.
result: >
  Mean projection lag was {mean projection_lag of page}.
run_for: 200s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=80/s
    keys: uniform items=1000
    mix: { put: 100% }
    calls:
      store: { timeout: 1h }
  store: { kind: service, data: key-value, workers: 1000, service_time: 0ms, disk: { sync: 0ms } }
  page: { kind: read-model, subscribes_to: store, projection: { service_time: exponential mean=10ms, batch: 1 }, disk: { sync: 0ms } }

knobs:
  - { path: system.user.arrivals, label: Write rate, values: [poisson rate=50/s, poisson rate=80/s, poisson rate=95/s] }

# The bounds are wide because the sample is small; `orrery published` uses a larger one.
expect:
  - { metric: projection_lag, of: page, stat: mean, at_least: 25ms, at_most: 120ms }
