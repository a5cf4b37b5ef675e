orrery: 1
title: A breaker trips for the first time
patterns: [circuit-breaker]
story: >
  One caller asks once in 100 ms, and its breaker looks at the last ten calls. At 2 s the database begins to fail. Four failures of
  ten are not enough; at the fifth the breaker opens, and for two seconds nothing is sent. Then three probes go out. The first
  time they fail, and it opens again; the second time the database is well, and it closes. Every number can be counted by hand.
result: >
  The breaker opened {p50 time_to_trip of caller} after the database began to fail, and kept {shed_by_breaker of caller} calls
  away from it.
run_for: 10s
network: { preset: lan }

system:
  caller:
    kind: client
    arrivals: constant rate=10/s
    calls:
      database:
        timeout: 50ms
        breaker:
          window: { calls: 10 }
          failure_rate: 50%
          wait_open: 2s
          half_open_calls: 3
  database:
    kind: service
    workers: 1
    service_time: 5ms

faults:
  - { id: outage, during: 2s..6s, outage: database }

knobs:
  - { path: system.caller.calls.database.breaker.window.calls, label: Calls in the window, range: 5..50 }
  - { path: system.caller.calls.database.breaker.failure_rate, label: Failures that open it, range: 10%..100% }
  - { path: system.caller.calls.database.breaker.wait_open, label: Breaker stays open for, range: 500ms..5s }

expect:
  - { invariants: all }
  - { event: breaker_opened, of: any caller, after: outage, within: 500ms }
  - { metric: trips, of: caller, is: 1 }
  - { metric: false_trips, of: caller, is: 0 }
  - { metric: errors, of: database, is: 8 }
  - { metric: shed_by_breaker, of: caller, is: 40 }
  - { state: breaker, of: caller, is: open, during: 2450ms..4400ms }
  - { state: breaker, of: caller, is: closed, during: 7100ms..10s }
