orrery: 2
title: "Half-open timeout: lost probes leave a circuit breaker stuck"
patterns: [circuit-breaker]
terms: [half-open timeout, half-open, probe call, circuit breaker]
story: >
  A half-open circuit breaker tests a backend with a few probe calls and rejects all other calls. By default, the
  resilience4j library waits indefinitely for the probes to finish. Clients (user) call the front service, whose
  breaker protects a backend. After a backend outage the breaker sends ten probes. The backend hangs on
  these requests and never answers them, although it recovers immediately. The request timeout is an hour, so the breaker
  keeps blocking a healthy backend. With a half-open timeout, the breaker gives up on the probes after five seconds.
  It later sends new probes, which succeed, and lets all calls through again.
result: >
  After the hang, {waits-for-ever: success_rate of user during crash.end..60s} of the requests succeeded with the
  breaker stuck half-open and {gives-up: success_rate of user during crash.end..60s} with a half-open timeout.
run_for: 60s

system:
  user:
    kind: client
    arrivals: poisson rate=100/s
    calls:
      front: { timeout: 1h }
  front:
    kind: service
    workers: 200
    service_time: 1ms
    hold_worker: false
    calls:
      backend:
        timeout: 1h
        breaker: { window: { calls: 20 }, min_calls: 20, failure_rate: 50%, wait_open: 3s, half_open_calls: 10 }
  backend:
    kind: service
    workers: 200
    service_time: 500ms

faults:
  - { id: errors, during: 5s..7s, outage: backend, rate: 100% }
  # The breaker opens at about 5.1 s and sends its probes 3 s later. Requests that start in this window take 500 s.
  - { id: crash, during: 8s..8.6s, slow: backend, what: service, factor: 1000 }

variants:
  - { id: waits-for-ever, title: no half-open timeout, set: {} }
  - { id: gives-up, title: half-open timeout of 5 s, set: { system.front.calls.backend.breaker.half_open_wait: 5s } }

knobs:
  - { path: system.front.calls.backend.breaker.half_open_wait, label: Half-open timeout, range: 1s..30s }
  - { path: system.front.calls.backend.breaker.half_open_calls, label: Half-open probe calls, values: [1, 3, 10] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 0s..5s, at_least: 99% }
  - { state: breaker, of: front, is: half_open, during: 10s..60s, variant: waits-for-ever }
  - { metric: success_rate, of: user, during: 10s..60s, at_most: 1%, variant: waits-for-ever }
  - { metric: success_rate, of: user, during: 20s..60s, at_least: 99%, variant: gives-up }
  - { state: breaker, of: front, is: closed, during: 20s..60s, variant: gives-up }
  - { metric: goodput, of: user, during: 20s..60s, variant: gives-up, at_least: 50 times waits-for-ever }
accept: [failed requests at user]

show: { layout: layers, slow_motion: [fault, breaker_probing] }
