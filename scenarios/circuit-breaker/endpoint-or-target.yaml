orrery: 2
title: "Per-endpoint circuit breaker: isolating one failing replica"
patterns: [circuit-breaker]
terms: [per-endpoint circuit breaker, failure rate threshold, partial failure]
story: >
  A per-endpoint circuit breaker blocks calls to a single failing instance (endpoint) of a service, much as the Envoy
  proxy can. It handles a partial failure, in which the other instances still work. Clients (user) call the front
  service, which balances calls across four backend instances (replica). For 20 s, replica-2 fails every call. One
  breaker shared by all four instances sees 25% of calls fail. That is below its failure rate threshold of 50%, so it
  blocks nothing and the failures continue. With a breaker per endpoint, only the breaker for replica-2 opens and
  traffic moves to the other three.
result: >
  During the replica's outage, {per-target: success_rate of user during bad-replica} of the requests succeeded with
  one shared breaker and {per-endpoint: success_rate of user during bad-replica} with a breaker per endpoint.
run_for: 40s
network: { preset: lan }

system:
  user:
    kind: client
    count: 5
    arrivals: poisson rate=40/s
    calls:
      front: { timeout: 1s }
  front:
    kind: service
    workers: 100
    service_time: 1ms
    hold_worker: false
    calls:
      replica:
        timeout: 500ms
        breaker: { per: target, window: { calls: 20 }, min_calls: 10, failure_rate: 50%, wait_open: 3s, half_open_calls: 3 }
  replica:
    kind: service
    count: 4
    workers: 10
    service_time: exponential mean=10ms

faults:
  - { id: bad-replica, during: 10s..30s, outage: replica-2, rate: 100% }

variants:
  - { id: per-target, title: one shared breaker, set: {} }
  - { id: per-endpoint, title: one breaker per endpoint, set: { system.front.calls.replica.breaker.per: endpoint } }

knobs:
  - { path: system.front.calls.replica.breaker.per, label: Breaker scope, values: [target, endpoint] }
  - { path: system.front.calls.replica.breaker.failure_rate, label: Failure rate threshold, values: [10%, 20%, 50%] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 0s..10s, at_least: 99.9% }
  - { metric: success_rate, of: user, during: 12s..30s, at_most: 80%, variant: per-target }
  - { event: breaker_opened, of: front, is: 0, variant: per-target }
  - { metric: success_rate, of: user, during: 12s..30s, at_least: 97%, variant: per-endpoint }
  - { event: breaker_opened, of: front, at_least: 1, variant: per-endpoint }
  - { metric: success_rate, of: user, during: 35s..40s, at_least: 99.9% }
  - { metric: goodput, of: user, during: 12s..30s, variant: per-endpoint, at_least: 1.2 times per-target }

show: { layout: layers, slow_motion: [fault, breaker_opened, breaker_closed] }
