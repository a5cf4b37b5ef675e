orrery: 2
title: "Sidecar overhead: the latency that a proxy adds"
patterns: [ambassador]
terms: [sidecar, proxy overhead]
story: >
  A sidecar is a proxy, such as Envoy, that runs on the same host as its application. Proxy overhead is the time that
  it adds to every request. Two applications (app) call a backend service through their own proxies (ambassador). The
  backend takes 2 ms per request. An overhead of 0.1 ms is barely visible, but an overhead of 2 ms nearly doubles the
  latency. In the slow-processor variant the proxy needs 1 ms of CPU time per request, so overlapping requests also
  compete for the processor. Compare the median latencies.
result: >
  Median latency was {light: p50 latency of app} in the light variant and {heavy: p50 latency of app} in the heavy
  variant. In the slow-processor variant it was {slow-processor: p50 latency of app}.
run_for: 20s
network: { preset: lan }

system:
  app:
    kind: client
    count: 2
    arrivals: poisson rate=200/s
    calls:
      ambassador: { timeout: 1s, balance: own }
  ambassador:
    kind: ambassador
    count: 2
    beside: app
    overhead: 100us
    calls:
      backend: { deadline: 900ms, timeout: 500ms }
  backend:
    kind: service
    count: 2
    workers: 8
    service_time: 2ms

variants:
  - { id: light, title: Low overhead, set: {} }
  - { id: heavy, title: High overhead, set: { system.ambassador.overhead: 2ms } }
  - { id: slow-processor, title: CPU-bound proxy, set: { system.ambassador.overhead: 0ms, system.ambassador.work: 10 } }

knobs:
  - { path: system.ambassador.overhead, label: Proxy overhead, values: [0ms, 100us, 2ms] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, at_least: 99.9% }
  - { metric: proxy_overhead, of: ambassador, stat: p50, at_least: 99us, at_most: 101us, variant: light }
  - { metric: proxy_overhead, of: ambassador, stat: p50, at_least: 1990us, at_most: 2010us, variant: heavy }
  - { metric: proxy_overhead, of: ambassador, stat: p50, at_least: 990us, at_most: 1300us, variant: slow-processor }
  - { metric: latency, of: app, stat: p50, at_most: 3ms, variant: light }
  - { metric: latency, of: app, stat: p50, at_least: 4ms, at_most: 5ms, variant: heavy }
  - { metric: latency, of: app, stat: p50, variant: heavy, at_least: 1.5 times light }
