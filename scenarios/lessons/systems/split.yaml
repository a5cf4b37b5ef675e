orrery: 2
title: "CAP theorem: a partition separates the writer from the reader"
patterns: [cqrs]
story: >
  Alice writes one value to the primary every 2 s. Bob reads it through a router, which asks two replicas in turn. From
  3.5 s on, a network partition separates Alice and the primary from the others.
run_for: 7900ms
network: { preset: lan }

system:
  alice:
    kind: client
    mix: { put: 100% }
    keys: uniform items=1
    arrivals: closed think=2s
    calls:
      primary: { timeout: 1s }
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
  replica: { kind: read-model, count: 2, subscribes_to: primary, workers: 2, service_time: 1ms, projection: { service_time: 1ms } }

faults:
  - { id: cut, at: 3500ms, partition: alice and primary <-> bob and router and replica }

expect:
  - { invariants: all }

show: { layout: layers }
