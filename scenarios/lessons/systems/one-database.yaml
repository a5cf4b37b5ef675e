orrery: 2
title: "One model: many queries crowd out a few commands"
patterns: [cqrs]
story: >
  Visitors send 30 queries a second, and a seller sends 4 commands, to a database that handles about 12 requests a second.
run_for: 5s
network: { preset: lan }

system:
  seller:
    kind: client
    mix: { put: 100% }
    keys: uniform items=1
    arrivals: poisson rate=4/s
    calls:
      database: { timeout: 2s }
  visitor:
    kind: client
    mix: { get: 100% }
    keys: uniform items=1
    arrivals: constant rate=30/s
    calls:
      database: { timeout: 2s }
  database: { kind: service, data: key-value, service_time: 80ms, queue: { limit: 6 } }

expect:
  - { invariants: all }

accept: [failed requests at seller, failed requests at visitor]
show: { layout: layers }
