orrery: 2
title: "Late responses: old calls reopen a half-open circuit breaker"
patterns: [circuit-breaker]
terms: [late response, half-open, timeout, circuit breaker]
story: >
  After blocking calls for a while, a circuit breaker becomes half-open and sends test calls. The resilience4j library
  also counts late responses to older calls as test results. Clients (user) call the front service, whose breaker
  protects a backend. Backend calls that start between 10 s and 11 s take three seconds each. A short backend outage
  then opens the breaker. When the breaker becomes half-open two seconds later, the backend is healthy. But the old
  calls now finish, exceed the breaker's 500 ms limit for slow calls and reopen it. With a 1 s timeout, the old calls
  end before the test starts, so the breaker closes and traffic resumes.
result: >
  The breaker was open for {listens-on: breaker_open_time of front} with the long timeout and for
  {hangs-up: breaker_open_time of front} with the short timeout.
run_for: 30s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=50/s
    calls:
      front: { timeout: 10s }
  front:
    kind: service
    workers: 400
    service_time: 1ms
    hold_worker: false
    calls:
      backend:
        timeout: 5s
        breaker: { window: { calls: 20 }, min_calls: 20, failure_rate: 50%, slow_call: 500ms, slow_rate: 10%, wait_open: 2s, half_open_calls: 10 }
  backend:
    kind: service
    workers: 400
    service_time: 20ms

faults:
  - { id: slow, during: 10s..11s, slow: backend, what: service, factor: 150 }
  - { id: errors, during: 11s..11600ms, outage: backend, rate: 100%, optional: true }

variants:
  - { id: listens-on, title: long timeout, set: {} }
  - { id: hangs-up, title: short timeout, set: { system.front.calls.backend.timeout: 1s } }

knobs:
  - { path: system.front.calls.backend.timeout, label: Timeout, values: [1s, 2s, 5s] }
  - { path: system.front.calls.backend.breaker.wait_open, label: Open duration, range: 500ms..10s }

expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 0s..9s, at_least: 99.9% }
  - { event: breaker_opened, of: front, during: 10s..12s, is: 1 }
  - { event: breaker_reopened, of: front, at_least: 1, variant: listens-on }
  - { event: breaker_reopened, of: front, is: 0, variant: hangs-up }
  - { state: breaker, of: front, is: closed, during: 15s..30s, variant: hangs-up }
  - { metric: success_rate, of: user, during: 20s..30s, at_least: 99.9% }
accept: [failed requests at user]

show: { layout: layers, slow_motion: [fault, breaker_probing, breaker_reopened] }
