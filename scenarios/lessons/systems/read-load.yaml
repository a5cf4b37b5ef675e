orrery: 2
title: "CQRS: many queries compete with a few commands"
patterns: [cqrs]
story: >
  Visitors send 30 queries a second, and a seller sends 4 commands. Each server handles about 12 requests a second.
run_for: 5s
network: { preset: lan }

system:
  seller:
    kind: client
    mix: { put: 100% }
    keys: uniform items=1
    arrivals: poisson rate=4/s
    calls:
      router: { timeout: 2s }
  visitor:
    kind: client
    mix: { get: 100% }
    keys: uniform items=1
    arrivals: constant rate=30/s
    calls:
      router: { timeout: 2s }
  router:
    kind: query-router
    primary: write-model
    on_stale: any
    calls:
      write-model: { timeout: 1s }
      read-model: { timeout: 1s }
  write-model: { kind: service, data: key-value, service_time: 80ms, queue: { limit: 6 } }
  read-model: { kind: read-model, subscribes_to: write-model, service_time: 80ms, queue: { limit: 6 }, projection: { service_time: 100ms } }

expect:
  - { invariants: all }

accept: [failed requests at visitor]
show: { layout: layers }
