orrery: 2
title: "Hedged requests: a duplicate after 10 ms cuts tail latency"
patterns: [hedging, tail-latency]
terms: [hedged request, tail latency]
story: >
  A hedged request, as in gRPC, duplicates a slow call and uses the first response. A client (user) calls a service
  (root), which calls 100 servers (leaf) in parallel and waits for all of them. One leaf call in 500 takes between 0.5
  s and 2 s. These rare calls determine tail latency, the response time of the client's slowest requests. With
  hedging, root duplicates any call that has no response after 10 ms. Tail latency falls sharply, for less than 5%
  extra calls (Dean and Barroso, The Tail at Scale, CACM 2013).
result: >
  The p99 latency was {patient: p99 latency of user} without hedging and {hedged: p99 latency of user} with hedging,
  at {hedged: attempts_per_call of root} requests per call.
run_for: 200s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=10/s
    calls:
      root: { timeout: 10s }
  root:
    kind: service
    workers: 1000
    service_time: 1us
    calling: fan-out
    calls:
      leaf: { times: 100, timeout: 10s, hedge: { delay: 10ms, extra: 5% } }
  leaf:
    kind: service
    count: 100
    workers: 100
    service_time:
      mixture: [ { weight: 99.8%, of: lognormal median=4ms sigma=0.4 }, { weight: 0.2%, of: uniform 500ms..2s } ]

variants:
  - { id: patient, title: No hedging, set: { system.root.calls.leaf.hedge: none } }
  - { id: hedged, title: Hedging, set: {} }

knobs:
  - { path: system.root.calls.leaf.hedge.delay, label: Hedging delay, range: 5ms..100ms }

expect:
  - { metric: attempts_per_call, of: root, at_most: 1.05, variant: hedged }
  # This run has too few requests to estimate p99.9; `orrery published` uses a larger sample.
  - { metric: latency, of: user, stat: p99, variant: hedged, at_most: 0.1 times patient }
  - { metric: requests, of: leaf, variant: hedged, at_most: 1.05 times patient }
