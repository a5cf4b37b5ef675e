orrery: 2
title: "Update in place: a database keeps only the latest value"
patterns: [event-sourcing]
story: >
  Two programs overwrite the same balance in a key-value database.
run_for: 3900ms
network: { preset: lan }

system:
  teller:
    kind: client
    operation: put
    value: 50
    keys: uniform items=1
    arrivals: closed think=2s
    calls:
      database: { timeout: 1s }
  night-job:
    kind: client
    operation: put
    value: 20
    keys: uniform items=1
    arrivals: closed think=2800ms
    calls:
      database: { timeout: 1s }
  customer:
    kind: client
    operation: get
    keys: uniform items=1
    arrivals: closed think=3500ms
    calls:
      database: { timeout: 1s }
  database: { kind: service, data: key-value }

expect:
  - { invariants: all }

show: { layout: layers }
