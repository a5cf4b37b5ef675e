orrery: 2
title: "Hedged requests: when all backends are slow, waiting works and hedging overloads them"
patterns: [ambassador, hedging, overload]
terms: [hedged request]
story: >
  A hedged request, as in gRPC and Envoy, is a duplicate of a slow request, sent to another replica. It helps only if
  the backends have spare capacity. The application (app) calls ten backend replicas through a sidecar proxy
  (ambassador), which duplicates any request that takes over 40 ms. From 10 s to 20 s all backends are four times
  slower than usual, so the original requests alone use 80% of their capacity. The duplicates push the backends beyond
  capacity, so queues grow, more requests are hedged and many time out. In the variant with a hedging budget, the
  proxy duplicates at most 5% of requests and avoids the overload.
result: >
  During the slowdown, {patient: success_rate of app during all-are-slow} of the requests succeeded without hedging and
  {hedged: success_rate of app during all-are-slow} of them with unlimited hedging. With a hedging budget,
  {sparing: success_rate of app during all-are-slow} of them succeeded.
run_for: 40s
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: poisson rate=200/s
    calls:
      ambassador: { timeout: 3s, balance: own }
  ambassador:
    kind: ambassador
    beside: app
    calls:
      backend: { deadline: 2s, timeout: 2s, balance: least-request choices=2, hedge: { delay: 40ms } }
  backend:
    kind: service
    count: 10
    workers: 1
    queue: { limit: 100 }
    service_time: exponential mean=10ms

faults:
  - { id: all-are-slow, during: 10s..20s, slow: backend, factor: 4 }

variants:
  - { id: patient, title: No hedging, set: { system.ambassador.calls.backend.hedge: none } }
  - { id: hedged, title: Hedging, set: {} }
  - { id: sparing, title: Hedging budget of 5%, set: { system.ambassador.calls.backend.hedge.extra: 5% } }

knobs:
  - { path: system.ambassador.calls.backend.hedge.delay, label: Hedging delay, range: 10ms..500ms }
  - { path: faults.all-are-slow.factor, label: Slowdown factor, range: 1..10 }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 10s..20s, at_least: 99%, variant: patient }
  - { metric: success_rate, of: app, during: 10s..20s, at_most: 80%, variant: hedged }
  - { metric: success_rate, of: app, during: 10s..20s, at_least: 99%, variant: sparing }
  - { metric: upstream_ratio, of: ambassador, during: 10s..20s, at_least: 1.4, variant: hedged }
  - { metric: upstream_ratio, of: ambassador, during: 10s..20s, at_most: 1.1, variant: sparing }
  - { metric: goodput, of: app, during: 10s..20s, variant: hedged, at_most: 0.8 times patient }
  - { metric: upstream_requests, of: ambassador, during: 10s..20s, variant: hedged, at_least: 1.3 times patient }
  - { metric: goodput, of: app, during: 10s..20s, variant: sparing, at_least: 1.2 times hedged }
