orrery: 2
title: "Hedged requests: a backup request cuts tail latency"
patterns: [ambassador, hedging]
terms: [hedged request, tail latency, straggler]
story: >
  A hedged request, as in gRPC and Envoy, is a duplicate of a slow request, sent to another replica. The first
  response is used. This reduces tail latency, the response time of the slowest requests. The application (app) calls
  ten backend replicas through a sidecar proxy (ambassador). One replica is a straggler, twenty times slower than the
  rest. It receives a tenth of the application's requests. In the hedged variant, the proxy sends a duplicate after 40
  ms without a response. Watch the 99th percentile (p99) of latency fall at the cost of about 10% more backend
  requests (Dean and Barroso, The Tail at Scale, CACM 2013).
result: >
  The p99 latency was {patient: p99 latency of app} without hedging and {hedged: p99 latency of app} with it. Hedging
  sent {hedged: upstream_ratio of ambassador} backend requests per application request.
run_for: 40s
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: poisson rate=200/s
    calls:
      ambassador: { timeout: 5s, balance: own }
  ambassador:
    kind: ambassador
    beside: app
    calls:
      backend: { deadline: 4s, timeout: 4s, hedge: { delay: 40ms } }
  backend:
    kind: service
    count: 10
    workers: 32
    service_time: lognormal median=8ms sigma=0.3

faults:
  - { id: one-is-slow, at: 0s, slow: backend-3, factor: 20 }

variants:
  - { id: patient, title: No hedging, set: { system.ambassador.calls.backend.hedge: none } }
  - { id: hedged, title: Hedging, set: {} }

knobs:
  - { path: system.ambassador.calls.backend.hedge.delay, label: Hedging delay, range: 10ms..500ms }
  - { path: faults.one-is-slow.factor, label: Slowdown factor, range: 1..100 }

expect:
  - { invariants: all }
  - { metric: latency, of: app, stat: p99, at_least: 150ms, variant: patient }
  - { metric: latency, of: app, stat: p99, at_most: 80ms, variant: hedged }
  - { metric: upstream_ratio, of: ambassador, at_least: 1.05, at_most: 1.2, variant: hedged }
  - { metric: success_rate, of: app, at_least: 99.9% }
  - { metric: latency, of: app, stat: p99, variant: hedged, at_most: 0.5 times patient }
  - { metric: upstream_requests, of: ambassador, variant: hedged, at_most: 1.2 times patient }
