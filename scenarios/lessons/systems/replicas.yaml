orrery: 2
title: "Asynchronous replication: reads go to replicas that lag behind the primary"
patterns: [cqrs]
story: >
  Alice writes one value every 4 s, and Bob reads it. A router sends the writes to the primary, and the reads to two
  replicas in turn. A replica needs 200 ms to apply a write.
run_for: 12s
network: { preset: lan }

system:
  alice:
    kind: client
    mix: { put: 100% }
    keys: uniform items=1
    arrivals: closed think=4s
    calls:
      router: { timeout: 1s }
  bob:
    kind: client
    mix: { get: 100% }
    keys: uniform items=1
    arrivals: closed think=700ms
    calls:
      router: { timeout: 1s }
  router:
    kind: query-router
    primary: primary
    on_stale: primary
    calls:
      primary: { timeout: 300ms }
      replica: { timeout: 300ms }
  primary: { kind: service, data: key-value, service_time: 2ms }
  replica: { kind: read-model, count: 2, subscribes_to: primary, workers: 2, service_time: 1ms, projection: { service_time: 200ms } }

expect:
  - { invariants: all }

show: { layout: layers }
