orrery: 2
title: "Circuit breaker: closed, open, half-open and closed again"
patterns: [circuit-breaker]
terms: [circuit breaker, closed, open, half-open, sliding window, probe call, failure rate threshold]
story: >
  A circuit breaker, modelled on the resilience4j library, stops calls to a failing dependency. The client (caller)
  calls the database service every 100 ms. Its breaker starts closed, which lets calls through. It tracks the last ten
  calls (the sliding window) and opens if 50% of them fail (the failure rate threshold). The database fails from 2 s
  to 6 s. The fifth failure opens the breaker, which rejects calls for two seconds. The breaker then becomes
  half-open: it allows three probe calls to test the database. They fail, so the breaker reopens. Two seconds later,
  three new probes succeed and the breaker closes.
result: >
  The breaker opened {p50 time_to_trip of caller} after the outage began and rejected {shed_by_breaker of caller}
  calls.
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
  - { path: system.caller.calls.database.breaker.window.calls, label: Sliding window size, range: 5..50 }
  - { path: system.caller.calls.database.breaker.failure_rate, label: Failure rate threshold, range: 10%..100% }
  - { path: system.caller.calls.database.breaker.wait_open, label: Open duration, range: 500ms..5s }

expect:
  - { invariants: all }
  - { event: breaker_opened, of: any caller, after: outage, within: 500ms }
  - { metric: trips, of: caller, is: 1 }
  - { metric: false_trips, of: caller, is: 0 }
  - { metric: errors, of: database, is: 8 }
  - { metric: shed_by_breaker, of: caller, is: 40 }
  - { state: breaker, of: caller, is: open, during: 2450ms..4400ms }
  - { state: breaker, of: caller, is: closed, during: 7100ms..10s }
accept: [failed requests at caller]
