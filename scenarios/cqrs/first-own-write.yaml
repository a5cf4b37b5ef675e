orrery: 2
title: "Read-your-writes: a user saves a change and reads the old value"
patterns: [cqrs]
terms: [CQRS, read-your-writes, write model, read model, eventual consistency]
story: >
  CQRS separates commands, which change data, from queries, which read it. A router sends a user's commands to the write
  model, and the same user's queries to a read model. Like a PostgreSQL replica, the read model applies each change
  after a delay, here 2.3 s. A query in that interval misses the user's own write, so the system lacks
  read-your-writes. Later queries return the new version, which is called eventual consistency. Shorten the delay, and
  the read model is ready before the next query.
result: >
  Because the read model lags, {own_writes_missed of user} of the queries missed the user's own write.
run_for: 24s
network: { preset: lan }

system:
  user:
    kind: client
    mix: { get: 60%, put: 40% }
    keys: uniform items=1
    arrivals: closed think=1200ms
    calls:
      router: { timeout: 1s }
  router:
    kind: query-router
    primary: write-model
    on_stale: any
    calls:
      write-model: { timeout: 500ms }
      read-model: { timeout: 500ms }
  write-model: { kind: service, data: key-value, service_time: 2ms }
  read-model: { kind: read-model, subscribes_to: write-model, workers: 2, service_time: 1ms, projection: { service_time: 2300ms } }

knobs:
  - { path: system.read-model.projection.service_time, label: Projection delay, values: [10ms, 1500ms, 2300ms] }

expect:
  - { invariants: all }
  - { metric: own_writes_missed, of: user, at_least: 5% }
  - { metric: success_rate, of: user, is: 100% }

show: { layout: layers, slow_motion: [event_stored] }
