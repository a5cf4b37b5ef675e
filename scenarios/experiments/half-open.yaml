orrery: 2
title: "Half-open state: how often ten probes reopen a breaker by chance"
patterns: [circuit-breaker]
terms: [half-open, probe call, circuit breaker]
story: >
  An open circuit breaker blocks calls to a service. After a wait it becomes half-open and tests the service with ten
  probe calls, as in the resilience4j library. It reopens if at least 50% of them fail. Each of 200 clients (caller)
  has its own breaker for calls to the same service (backend). An initial outage opens the breakers. Afterwards 30% of
  calls still fail, which is below the 50% threshold, so every breaker ought to close. By chance, however, about 15%
  of the sets of ten probes contain five or more failures and reopen the breaker.
result: >
  The breakers reopened after {reopening_rate of caller} of their half-open trials.
run_for: 6s
network: { preset: lan }

system:
  caller:
    kind: client
    count: 200
    arrivals: constant rate=100/s
    calls:
      backend: { timeout: 50ms, breaker: { wait_open: 1s, half_open_calls: 10 } }
  backend:
    kind: service
    workers: 1000
    service_time: 1ms
    error_rate: 30%

faults:
  - { id: outage, during: 0s..1500ms, outage: backend }

knobs:
  - { path: system.backend.error_rate, label: Backend error rate, values: [10%, 30%, 50%] }
  - { path: system.caller.calls.backend.breaker.half_open_calls, label: Half-open probe calls, values: [5, 10, 20] }

expect:
  - { invariants: all }
  - { event: breaker_probing, of: caller, at_least: 200 }
accept: [failed requests at caller]
