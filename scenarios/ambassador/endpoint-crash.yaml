orrery: 2
title: "Health checks: the proxy stops routing to a crashed backend"
patterns: [ambassador, health-check]
terms: [health check, endpoint]
story: >
  A health check is a test request that a proxy such as Envoy sends to each endpoint (backend replica) to detect
  failures. Three applications (app) call three backend replicas. Each application has its own sidecar proxy
  (ambassador). At 8 s backend-2 crashes for ten seconds. Without health checks, a third of the requests still go to
  it and fail. With health checks, each proxy tests every backend about twice a second. Watch the proxies stop using
  backend-2 after two failed checks, and use it again after two successful ones.
result: >
  While backend-2 was down, {checked: success_rate of app during backend-dies} of the requests succeeded with health
  checks, and {unchecked: success_rate of app during backend-dies} of them without.
run_for: 30s
network: { preset: lan }

system:
  app:
    kind: client
    count: 3
    arrivals: poisson rate=100/s
    calls:
      ambassador: { timeout: 2s, balance: own }
  ambassador:
    kind: ambassador
    count: 3
    beside: app
    health_check: { interval: 500ms, timeout: 250ms, unhealthy: 2, healthy: 2 }
    calls:
      backend: { deadline: 1s, timeout: 500ms }
  backend:
    kind: service
    count: 3
    workers: 8
    service_time: exponential mean=5ms

faults:
  - { id: backend-dies, at: 8s, crash: backend-2, for: 10s }

variants:
  - { id: checked, title: With health checks, set: {} }
  - { id: unchecked, title: Without health checks, set: { system.ambassador.health_check: none } }

knobs:
  - { path: system.ambassador.health_check.unhealthy, label: Unhealthy threshold, range: 1..10 }
  - { path: system.ambassador.calls.backend.timeout, label: Per-try timeout, range: 50ms..1s }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 0s..7s, at_least: 99.9% }
  - { event: health_check_failed, of: each ambassador, after: backend-dies, within: 2s, variant: checked }
  - { event: health_check_passed, of: each ambassador, after: backend-dies.end, within: 2s, variant: checked }
  - { metric: success_rate, of: app, during: 11s..18s, at_least: 99.9%, variant: checked }
  - { metric: success_rate, of: app, during: 11s..18s, at_least: 55%, at_most: 75%, variant: unchecked }
  - { metric: success_rate, of: app, during: 21s..30s, at_least: 99.9% }
  - { metric: goodput, of: app, during: 11s..18s, variant: checked, at_least: 1.3 times unchecked }
