orrery: 2
title: "Stale read: a query arrives before the read model is updated"
patterns: [cqrs]
terms: [CQRS, stale read, write model, read model, eventual consistency]
story: >
  CQRS separates commands, which change data, from queries, which read it. A router sends the commands of one client
  (writer) to the write model, and the queries of another (reader) to a read model. Like a PostgreSQL replica, the read
  model applies each change after a delay, here 1.5 s. A query in that interval returns the previous version: a stale
  read. Later queries return the new version, which is called eventual consistency.
result: >
  {stale_reads of reader} of the queries returned an old version.
run_for: 11s
network: { preset: lan }

system:
  writer:
    kind: client
    mix: { put: 100% }
    keys: uniform items=1
    arrivals: closed think=2900ms
    calls:
      router: { timeout: 1s }
  reader:
    kind: client
    mix: { get: 100% }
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
  read-model: { kind: read-model, subscribes_to: write-model, workers: 2, service_time: 1ms, projection: { service_time: 1500ms } }

knobs:
  - { path: system.read-model.projection.service_time, label: Projection delay, values: [10ms, 1500ms, 2500ms] }

expect:
  - { invariants: all }
  - { metric: stale_reads, of: reader, at_least: 25%, at_most: 75% }
  - { metric: success_rate, of: writer and reader, is: 100% }

show: { layout: layers, slow_motion: [event_stored] }
