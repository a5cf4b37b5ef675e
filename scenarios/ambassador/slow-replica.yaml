orrery: 2
title: "Per-try timeout: a sidecar retries around a slow replica"
patterns: [ambassador, timeout, retry]
terms: [per-try timeout, sidecar, route timeout, grey failure]
story: >
  A per-try timeout lets a sidecar proxy such as Envoy abandon a slow attempt and retry on another replica. The
  application (app) calls four backend replicas through its proxy (ambassador). From 10 s to 20 s backend-3 is forty
  times slower but still passes its health checks. A fault that monitoring misses in this way is called a grey
  failure. A route timeout limits the whole request instead of each attempt. With only that timeout, a quarter of the
  requests wait for the slow replica. With a per-try timeout the proxy retries those requests on another replica after
  100 ms. Compare the 99th percentile (p99) of latency.
result: >
  During the slowdown, p99 latency was {per-try: p99 latency of app during one-is-slow} with a per-try timeout and
  {route-only: p99 latency of app during one-is-slow} with only a route timeout.
run_for: 30s
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: poisson rate=100/s
    calls:
      ambassador: { timeout: 5s, balance: own }
  ambassador:
    kind: ambassador
    beside: app
    health_check: { interval: 500ms, timeout: 250ms }
    calls:
      backend: { deadline: 2s, timeout: 100ms, retry: { max_attempts: 4, backoff: 1ms..10ms } }
  backend:
    kind: service
    count: 4
    workers: 64
    service_time: exponential mean=10ms

faults:
  - { id: one-is-slow, during: 10s..20s, slow: backend-3, factor: 40 }

variants:
  - { id: per-try, title: Per-try timeout, set: {} }
  - id: route-only
    title: Route timeout only
    set: { system.ambassador.calls.backend.timeout: 2s, system.ambassador.calls.backend.retry: none }

knobs:
  - { path: system.ambassador.calls.backend.timeout, label: Per-try timeout, range: 20ms..2s }
  - { path: faults.one-is-slow.factor, label: Slowdown factor, range: 1..100 }

expect:
  - { invariants: all }
  - { metric: latency, of: app, stat: p99, during: 11s..20s, at_most: 400ms, variant: per-try }
  - { metric: latency, of: app, stat: p99, during: 11s..20s, at_least: 600ms, variant: route-only }
  - { metric: upstream_ratio, of: ambassador, during: 11s..20s, at_least: 1.1, at_most: 1.4, variant: per-try }
  - { metric: success_rate, of: app, at_least: 98% }
  - { metric: latency, of: app, stat: p99, during: 11s..20s, variant: per-try, at_most: 0.6 times route-only }
