orrery: 2
title: "Linearizability: three clients share one copy of a value"
patterns: [timeout]
story: >
  Alice writes one value every 3 s. Bob and Carol read it from the same database.
run_for: 9s
network: { preset: lan }

system:
  alice:
    kind: client
    mix: { put: 100% }
    keys: uniform items=1
    arrivals: closed think=3s
    calls:
      database: { timeout: 2500ms }
  bob:
    kind: client
    mix: { get: 100% }
    keys: uniform items=1
    arrivals: closed think=3400ms
    calls:
      database: { timeout: 1s }
  carol:
    kind: client
    mix: { get: 100% }
    keys: uniform items=1
    arrivals: closed think=7100ms
    calls:
      database: { timeout: 1s }
  database: { kind: service, data: key-value, service_time: 2ms }

expect:
  - { invariants: all }

show: { layout: layers }
