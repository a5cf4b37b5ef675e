orrery: 2
title: "Dynamic configuration: enabling retries without a restart"
patterns: [ambassador, configuration]
terms: [dynamic configuration, service mesh, control plane]
story: >
  Dynamic configuration changes a proxy's settings while it runs. In a service mesh (a network of proxies) such as
  Istio, the changes come from a central component, the control plane. Two applications (app) call three backend
  replicas through sidecar proxies (ambassador). The backends fail 20% of requests, and at first the proxies do not
  retry. At 10 s an admin command lets the proxies try each request up to three times. Watch the success rate rise to
  about 99% while backend load grows by a quarter. Further commands take backend-3 out of use for maintenance from 20
  s to 25 s.
result: >
  Before the configuration update, {success_rate of app during 0s..allow-retries} of the requests succeeded;
  afterwards, {success_rate of app during allow-retries..30s} of them succeeded.
run_for: 30s
network: { preset: lan }

system:
  app:
    kind: client
    count: 2
    arrivals: poisson rate=200/s
    calls:
      ambassador: { timeout: 2s, balance: own }
  ambassador:
    kind: ambassador
    count: 2
    beside: app
    calls:
      backend: { deadline: 1s, timeout: 200ms }
  backend:
    kind: service
    count: 3
    workers: 8
    service_time: exponential mean=5ms
    error_rate: 20%

faults:
  - id: allow-retries
    at: 10s
    configure: ambassador
    set: { calls.backend.retry.max_attempts: 3, calls.backend.retry.backoff: 1ms..10ms }
  - { id: maintenance, at: 20s, remove-endpoint: ambassador, endpoint: backend-3 }
  - { id: maintained, at: 25s, add-endpoint: ambassador, endpoint: backend-3 }

knobs:
  - { path: system.backend.error_rate, label: Error rate, range: 0%..50% }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 0s..10s, at_least: 76%, at_most: 84% }
  - { metric: upstream_ratio, of: ambassador, during: 0s..10s, at_least: 0.99, at_most: 1.01 }
  - { metric: success_rate, of: app, during: 11s..30s, at_least: 98.5% }
  - { metric: upstream_ratio, of: ambassador, during: 11s..30s, at_least: 1.2, at_most: 1.28 }
  - { metric: requests, of: backend-3, during: 20100ms..25s, is: 0 }
  - { metric: requests, of: backend-3, during: 26s..30s, at_least: 300 }
