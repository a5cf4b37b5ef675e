orrery: 2
title: "Flapping backend: calls succeed between outages, unless an open breaker rejects them"
patterns: [circuit-breaker]
terms: [flapping, circuit breaker, open duration]
story: >
  A flapping dependency alternates between failing and working. A circuit breaker, as in the resilience4j library, can
  then cause even more requests to fail. Clients (user) call the front service, whose breaker protects a backend. The
  backend returns errors for four seconds in every six. These errors are already fast, so rejecting calls saves
  clients no time. Once open, the breaker rejects calls for a fixed time, the open duration, even if the backend has
  recovered. It then sends test calls. With an open duration of 500 ms, few calls are rejected needlessly. With 3 s,
  the test calls keep arriving during outages and almost no request succeeds.
result: >
  Overall, {no-breaker: success_rate of user} of the requests succeeded without a breaker and
  {short-wait: success_rate of user} with the short open duration. With the long one, {long-wait: success_rate of user}
  succeeded.
run_for: 66s
network: { preset: lan }

system:
  user:
    kind: client
    count: 4
    arrivals: poisson rate=50/s
    calls:
      front: { timeout: 3s }
  front:
    kind: service
    workers: 400
    service_time: 1ms
    hold_worker: false
    calls:
      backend:
        timeout: 1s
        breaker: { window: { calls: 20 }, min_calls: 20, failure_rate: 50%, wait_open: 3s, half_open_calls: 5 }
  backend:
    kind: service
    workers: 40
    service_time: exponential mean=20ms

faults:
  - { id: down, every: 6s, outage: backend, rate: 100%, for: 4s }

variants:
  - { id: no-breaker, title: no breaker, set: { system.front.calls.backend.breaker: none } }
  - { id: short-wait, title: short open duration, set: { system.front.calls.backend.breaker.wait_open: 500ms } }
  - { id: long-wait, title: long open duration, set: {} }

knobs:
  - { path: system.front.calls.backend.breaker.wait_open, label: Open duration, range: 500ms..10s }
  - { path: system.front.calls.backend.breaker.half_open_calls, label: Half-open probe calls, values: [1, 5, 20] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 0s..5s, at_least: 99.9% }
  - { metric: success_rate, of: user, during: 6s..66s, at_least: 32%, variant: no-breaker }
  - { metric: success_rate, of: user, during: 6s..66s, at_least: 25%, variant: short-wait }
  - { metric: success_rate, of: user, during: 6s..66s, at_most: 22%, variant: long-wait }
  - { metric: goodput, of: user, during: 6s..66s, variant: no-breaker, at_least: 1.5 times long-wait }

show: { layout: layers, slow_motion: [fault, breaker_opened, breaker_closed] }
