orrery: 2
title: "CQRS: a seller changes a price that a visitor reads"
patterns: [cqrs]
story: >
  A seller changes one price every few seconds, and a visitor reads it at random times. The read model needs 1.5 s to
  apply a change.
run_for: 16s
network: { preset: lan }

system:
  seller:
    kind: client
    mix: { put: 100% }
    keys: uniform items=1
    arrivals: closed think=uniform 3s..4s
    calls:
      router: { timeout: 1s }
  visitor:
    kind: client
    mix: { get: 100% }
    keys: uniform items=1
    arrivals: closed think=uniform 600ms..1400ms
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
  read-model: { kind: read-model, subscribes_to: write-model, workers: 2, service_time: 1ms, projection: { service_time: 1.5s } }

expect:
  - { invariants: all }

show: { layout: layers }
