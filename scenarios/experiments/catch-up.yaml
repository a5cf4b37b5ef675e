orrery: 2
title: "Catch-up time: a read model drains its backlog after an outage"
patterns: [cqrs, queueing]
terms: [catch-up time, read model]
story: >
  A read model is a copy of a database, kept for queries. Like a Kafka consumer, it falls behind while it is down. Its
  catch-up time is how long it then needs to become up to date. A client (user) writes 80 changes per second to a
  database (store). The read model (page) can apply 100 per second on average. It crashes for ten seconds, and a
  backlog of about 800 changes builds up. New changes keep arriving after the restart, so the backlog shrinks by only
  20 per second. Catching up takes about 40 s, with wide variation between runs with different random seeds.
result: >
  The read model caught up {mean catch_up_time of page} after its restart.
run_for: 120s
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

faults:
  - { id: away, at: 10s, crash: page-1, for: 10s }

knobs:
  - { path: system.user.arrivals, label: Write rate, values: [poisson rate=50/s, poisson rate=80/s, poisson rate=90/s] }

expect:
  - { metric: catch_up_time, of: page, stat: mean, at_least: 15s, at_most: 95s }

show: { claim: mean projection_lag of page }
