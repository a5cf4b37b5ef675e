orrery: 2
title: "Retry storm: a retry budget lets the backend recover"
patterns: [ambassador, retry, overload]
terms: [retry storm, retry budget]
story: >
  A retry storm is an overload sustained by retries; Envoy's retry budget prevents it. Five applications (app) send a
  total of 150 requests/s through sidecar proxies (ambassador) to a backend that can process 250 requests/s. At 10 s
  the backend pauses for two seconds. Requests time out and are retried three times, which quadruples the load. The
  backend then processes only attempts that have already timed out, and never recovers. With the retry budget, each
  proxy limits retries to 20% of its requests in progress. Watch the backend clear its queue in that variant.
result: >
  After the backend resumed, {no-budget: success_rate of app during hiccup.end..60s} of the requests succeeded without
  a retry budget, and {budget: success_rate of app during hiccup.end..60s} of them with one.
run_for: 60s
network: { preset: lan }

system:
  app:
    kind: client
    count: 5
    arrivals: poisson rate=30/s
    calls:
      ambassador: { timeout: 5s, balance: own }
  ambassador:
    kind: ambassador
    count: 5
    beside: app
    overhead: 100us
    limits: { retries: 1000 }          # Envoy's default of 3 would act as a retry budget
    calls:
      backend:
        deadline: 3s
        timeout: 500ms
        retry: { max_attempts: 4, backoff: 25ms..250ms, jitter: envoy }
  backend:
    kind: service
    workers: 4
    service_time: exponential mean=16ms

faults:
  - { id: hiccup, during: 10s..12s, pause: backend }

variants:
  - { id: no-budget, title: No retry budget, set: {} }
  - { id: budget, title: Retry budget of 20%, set: { system.ambassador.calls.backend.retry_budget: share of=20% at_least=0 } }

knobs:
  - { path: system.ambassador.calls.backend.retry.max_attempts, label: Maximum attempts, values: [1, 2, 4] }
  - { path: system.app.arrivals, label: Load, values: [poisson rate=10/s, poisson rate=30/s, poisson rate=40/s] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 0s..9s, at_least: 99.9% }
  - { metric: success_rate, of: app, during: 40s..60s, at_most: 40%, variant: no-budget }
  - { metric: upstream_ratio, of: ambassador, during: 20s..60s, at_least: 2.5, variant: no-budget }
  - { metric: success_rate, of: app, during: 40s..60s, at_least: 99%, variant: budget }
  - { metric: success_rate, of: app, at_least: 80%, variant: budget }
  - { metric: upstream_ratio, of: ambassador, during: 20s..60s, at_most: 1.5, variant: budget }
  - { metric: time_to_recover, of: app, at_most: 30s, variant: budget }
  - { metric: time_to_recover, of: app, at_least: 40s, variant: no-budget }
  - { metric: goodput, of: app, during: 20s..60s, variant: budget, at_least: 3 times no-budget }
  - { metric: arrival_rate, of: backend, during: 20s..60s, variant: budget, at_most: 0.5 times no-budget }
  - { metric: upstream_ratio, of: ambassador, during: 20s..60s, variant: budget, at_most: 0.5 times no-budget }
accept: [failed requests at app]
