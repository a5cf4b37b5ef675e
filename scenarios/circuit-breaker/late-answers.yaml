orrery: 1
title: Yesterday's answers decide today
patterns: [circuit-breaker]
story: >
  For a second the backend takes three seconds a call; then it fails for half a second, and the breaker opens. Two seconds later it
  looks again, and the backend is well. But with it come the slow answers to what was asked before: resilience4j counts what
  arrives in half-open, though it took no permit, and one slow answer in ten is enough to open the breaker once more. With a timeout shorter than the
  wait, nobody listens to them any longer.
result: >
  The breaker refused all calls for {listens-on: breaker_open_time of front} where late answers still counted, and for {hangs-up:
  breaker_open_time of front} where the caller had hung up on them.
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
  - { id: errors, during: 11s..11600ms, outage: backend, rate: 100% }

variants:
  - { id: listens-on, title: a timeout of five seconds, set: {} }
  - { id: hangs-up, title: a timeout of one second, set: { system.front.calls.backend.timeout: 1s } }

knobs:
  - { path: system.front.calls.backend.timeout, label: Timeout, values: [1s, 2s, 5s] }
  - { path: system.front.calls.backend.breaker.wait_open, label: Breaker stays open for, range: 500ms..10s }

expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 0s..9s, at_least: 99.9% }
  - { event: breaker_opened, of: front, during: 10s..12s, is: 1 }
  - { event: breaker_reopened, of: front, at_least: 1, variant: listens-on }
  - { event: breaker_reopened, of: front, is: 0, variant: hangs-up }
  - { state: breaker, of: front, is: closed, during: 15s..30s, variant: hangs-up }
  - { metric: success_rate, of: user, during: 20s..30s, at_least: 99.9% }

show: { layout: layers, slow_motion: [fault, breaker_probing, breaker_reopened] }
