orrery: 2
title: "Access log: the proxy's records reveal a faulty replica"
patterns: [ambassador]
terms: [access log, sidecar, health check, grey failure]
story: >
  A sidecar proxy such as Envoy writes an access log and keeps metrics for every backend, without help from the
  application. Two applications (app) call four backend replicas through their proxies (ambassador). From 2 s on, one
  replica is thirty times slower. This is a grey failure: its health check still passes, and retries hide the
  timeouts, so the applications see only higher latency. The proxies log each attempt with its replica, outcome and
  duration, and nearly all failures name the same replica. At 8 s an operator removes it. To search the log, run the
  scenario with `--trace run.orrery`, then use `orrery log run.orrery --name upstream_failed`.
result: >
  From 2 s to 8 s, {success_rate of app during 2s..8s} of the applications' requests succeeded. The proxies logged
  error rates of {endpoint_error_rate of backend-1 during 2s..8s}, {endpoint_error_rate of backend-2 during 2s..8s},
  {endpoint_error_rate of backend-3 during 2s..8s} and {endpoint_error_rate of backend-4 during 2s..8s} for backend-1
  to backend-4. Removing backend-3 lowered p99 latency from {p99 latency of app during 2s..8s} to
  {p99 latency of app during 9s..12s}.
run_for: 12s
network: { preset: lan }

system:
  app:
    kind: client
    count: 2
    arrivals: poisson rate=60/s
    calls:
      ambassador: { timeout: 2s, balance: own }
  ambassador:
    kind: ambassador
    count: 2
    beside: app
    upstream_log: true
    health_check: { interval: 1s, timeout: 250ms }
    limits: { retries: 20 }
    calls:
      backend: { timeout: 100ms, retry: { max_attempts: 3, backoff: 1ms..10ms } }
  backend:
    kind: service
    count: 4
    workers: 32
    service_time: lognormal median=5ms sigma=0.5

faults:
  - { id: slow-replica, during: 2s..12s, slow: backend-3, what: service, factor: 30 }
  - { id: removed, at: 8s, remove-endpoint: ambassador, endpoint: backend-3 }

knobs:
  - { path: faults.slow-replica.factor, label: Slowdown, values: [5, 30, 100] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, at_least: 99.5% }
  - { event: health_check_failed, of: ambassador, is: 0 }
  - { metric: endpoint_error_rate, of: backend-3, during: 2s..8s, at_least: 60% }
  - { metric: endpoint_error_rate, of: backend-1 and backend-2 and backend-4, at_most: 0.5% }
  - { metric: endpoint_latency, stat: p50, of: backend-3, during: 2s..8s, at_least: 90ms }
  - { metric: latency, stat: p99, of: app, during: 2s..8s, at_least: 100ms }
  - { metric: latency, stat: p99, of: app, during: 9s..12s, at_most: 30ms }

show: { claim: endpoint_error_rate of backend-3 }
