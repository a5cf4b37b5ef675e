orrery: 2
title: "Per-try timeout: retries overload backends that are all slow"
patterns: [ambassador, timeout, retry]
terms: [per-try timeout]
story: >
  A per-try timeout, as in Envoy, limits how long each attempt at a request may take. A short timeout with retries
  helps when one replica is slow, but does harm when all are. The application (app) calls four backend replicas
  through a sidecar proxy (ambassador). From 10 s to 20 s all backends are twelve times slower, yet still have enough
  capacity for the original load. With a 100 ms timeout, each request is sent up to four times. Queues fill, and the
  backends process attempts that have already timed out. Compare the success rate with the variant that makes one
  attempt and waits up to 2 s.
result: >
  During the slowdown, {retries: success_rate of app during all-are-slow} of the requests succeeded with a short per-try
  timeout, and {patient: success_rate of app during all-are-slow} with one long attempt.
run_for: 40s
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
    limits: { retries: 1000 }          # Envoy's default of 3 would act as a retry budget
    calls:
      backend: { deadline: 2s, timeout: 100ms, retry: { max_attempts: 4, backoff: 1ms..10ms } }
  backend:
    kind: service
    count: 4
    workers: 4
    service_time: exponential mean=10ms
    queue: { limit: 100 }

faults:
  - { id: all-are-slow, during: 10s..20s, slow: backend, factor: 12 }

variants:
  - { id: retries, title: Short timeout with retries, set: {} }
  - id: patient
    title: One long attempt
    set: { system.ambassador.calls.backend.timeout: 2s, system.ambassador.calls.backend.retry: none }

knobs:
  - { path: system.ambassador.calls.backend.retry.max_attempts, label: Maximum attempts, values: [1, 2, 3, 4] }
  - { path: faults.all-are-slow.factor, label: Slowdown factor, range: 1..30 }

expect:
  - { invariants: all }
  - { metric: goodput, of: app, during: 14s..20s, at_most: 45/s, variant: retries }
  - { metric: upstream_ratio, of: ambassador, during: 12s..20s, at_least: 2.8, variant: retries }
  - { metric: goodput, of: app, during: 14s..20s, at_least: 80/s, variant: patient }
  - { metric: success_rate, of: app, during: 25s..40s, at_least: 99.9% }
  - { metric: goodput, of: app, during: 14s..20s, variant: patient, at_least: 2 times retries }
accept: [failed requests at app]
