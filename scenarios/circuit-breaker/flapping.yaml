orrery: 1
title: A backend that comes and goes
patterns: [circuit-breaker]
story: >
  For a minute the backend fails four seconds of every six, at once and with a clear error. A breaker saves nobody any waiting here,
  and it is not free: when the backend is back it still waits in open and then for its probes, and those are good seconds. With a
  wait of three seconds it looks whenever the backend is down and never sees it work. What a breaker protects is a backend that needs rest or a caller that would wait;
  where neither is so, it only hides what works.
result: >
  With a backend that comes and goes, {no-breaker: success_rate of user} of the requests succeeded without a breaker, {short-wait:
  success_rate of user} of them with one that soon looks again, and {long-wait: success_rate of user} of them with one that waits
  longer.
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
  - { id: no-breaker, set: { system.front.calls.backend.breaker: none } }
  - { id: short-wait, title: waits for half a second, set: { system.front.calls.backend.breaker.wait_open: 500ms } }
  - { id: long-wait, title: waits for three seconds, set: {} }

knobs:
  - { path: system.front.calls.backend.breaker.wait_open, label: Breaker stays open for, range: 500ms..10s }
  - { path: system.front.calls.backend.breaker.half_open_calls, label: Probes, values: [1, 5, 20] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 0s..6s, at_least: 99.9% }
  - { metric: success_rate, of: user, during: 6s..66s, at_least: 32%, variant: no-breaker }
  - { metric: success_rate, of: user, during: 6s..66s, at_least: 25%, variant: short-wait }
  - { metric: success_rate, of: user, during: 6s..66s, at_most: 22%, variant: long-wait }
  - { metric: goodput, of: user, during: 6s..66s, variant: no-breaker, at_least: 1.5 times long-wait }

show: { layout: layers, slow_motion: [fault, breaker_opened, breaker_closed] }
