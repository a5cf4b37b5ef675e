orrery: 2
title: "Sidecar retry: the application does not notice a slow backend"
patterns: [ambassador, timeout, retry]
terms: [sidecar, per-try timeout, retry]
story: >
  An ambassador is a sidecar proxy, such as Envoy, on the same host as an application. The application (app) sends one
  request a second to its sidecar, which alternates between two backends. From 3 s to 8 s backend-1 is fifty times
  slower. The sidecar abandons each attempt there after its per-try timeout of 200 ms and sends a retry to backend-2.
  The application has no retry logic, yet it receives one successful response to every request.
result: >
  {success_rate of app} of the requests succeeded, and the slowest took {max latency of app}.
run_for: 10s
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: closed think=1s
    calls:
      sidecar: { timeout: 2s, balance: own }
  sidecar:
    kind: ambassador
    beside: app
    calls:
      backend: { timeout: 200ms, retry: { max_attempts: 2, backoff: 10ms..20ms } }
  backend:
    kind: service
    count: 2
    workers: 4
    service_time: 40ms

faults:
  - { id: slow-backend, during: 3s..8s, slow: backend-1, factor: 50 }

knobs:
  - { path: system.sidecar.calls.backend.timeout, label: Per-try timeout, range: 100ms..1s }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, is: 100% }
  - { metric: upstream_ratio, of: sidecar, during: 3s..8s, at_least: 1.4 }
  - { metric: latency, stat: max, of: app, at_most: 300ms }

show: { layout: layers, slow_motion: [fault] }
