orrery: 2
title: "Panic threshold: the proxy ignores health checks when most fail"
patterns: [ambassador, health-check]
terms: [panic threshold, health check]
story: >
  Envoy normally avoids backends that fail their health checks. If the share of healthy backends falls below the panic
  threshold of 50%, it uses all backends, so that the few healthy ones are not overloaded. The application (app) calls
  four backend replicas through a sidecar proxy (ambassador). From 10 s to 20 s three replicas fail 90% of requests
  and health checks. Watch the proxy enter panic mode and keep calling all four. Many calls therefore fail, although
  here the healthy replica has just enough capacity for the whole load. In most runs, more requests succeed if you
  turn panic mode off by setting the threshold to 0%.
result: >
  During the outage, {success_rate of app during outage} of the requests succeeded; afterwards,
  {success_rate of app during outage.end..30s} of them succeeded.
run_for: 30s
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: poisson rate=200/s
    calls:
      ambassador: { timeout: 2s, balance: own }
  ambassador:
    kind: ambassador
    beside: app
    health_check: { interval: 500ms, timeout: 250ms, unhealthy: 2, healthy: 3 }
    calls:
      backend: { deadline: 1s, timeout: 500ms, retry: { max_attempts: 3, backoff: 1ms..10ms } }
  backend:
    kind: service
    count: 4
    service_time: exponential mean=5ms

faults:
  - { id: outage, during: 10s..20s, outage: [backend-1, backend-2, backend-3], rate: 90% }

knobs:
  - { path: faults.outage.rate, label: Error rate, values: [50%, 90%, 100%] }
  - { path: system.ambassador.calls.backend.panic_threshold, label: Panic threshold, values: [0%, 50%] }

expect:
  - { invariants: all }
  - { event: panic_began, of: ambassador, after: outage, within: 5s }
  - { event: panic_ended, of: ambassador, after: outage.end, within: 3s }
  - { metric: success_rate, of: app, during: 0s..10s, at_least: 99.9% }
  - { metric: success_rate, of: app, during: 14s..20s, at_least: 30%, at_most: 85% }
  - { metric: success_rate, of: app, during: 24s..30s, at_least: 99.9% }
