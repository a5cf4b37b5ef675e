orrery: 2
title: "Failure rate threshold: the fiftieth failure opens the breaker"
patterns: [circuit-breaker]
terms: [failure rate threshold, sliding window, circuit breaker]
story: >
  By default, a circuit breaker in the resilience4j library tracks the last 100 calls (its sliding window). It opens,
  blocking further calls, when 50% of them have failed (its failure rate threshold). A client (caller) sends ten calls
  per second to a service (backend). After 100 successes, the backend starts to fail every call. The first 49 failures
  leave the breaker closed, and the fiftieth opens it. The breaker stays open for 60 s by default, so it rejects all
  calls for the rest of the run.
result: >
  The backend failed {errors of backend} calls, and the breaker rejected {shed_by_breaker of caller} calls.
run_for: 60s
network: { preset: lan }

system:
  caller:
    kind: client
    arrivals: constant rate=10/s
    calls:
      backend: { timeout: 50ms, breaker: { like: resilience4j } }
  backend:
    kind: service
    service_time: 5ms

faults:
  - { id: outage, during: 10050ms..60s, outage: backend }

knobs:
  - { path: system.caller.calls.backend.breaker.window.calls, label: Sliding window size, values: [10, 50, 100] }

expect:
  - { invariants: all }
  - { metric: errors, of: backend, is: 50 }
  - { metric: requests, of: backend, is: 150 }
  - { event: breaker_opened, of: caller, is: 1 }
accept: [failed requests at caller]
