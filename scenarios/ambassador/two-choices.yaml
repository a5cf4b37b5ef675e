orrery: 2
title: "Power of two choices: load balancing that avoids busy backends"
patterns: [ambassador, load-balancing]
terms: [power of two choices, load balancing, round robin, least request]
story: >
  The power of two choices is the algorithm behind Envoy's least request load balancing: pick two backends at random
  and use the one with fewer unfinished requests. The application (app) calls eight backend replicas through a sidecar
  proxy (ambassador). Of the application's requests, 5% take 100 ms to process; the rest take 2 ms. Round robin uses
  the backends in turn, however busy they are, so short requests often queue behind a long one. Choosing between two
  backends usually avoids that wait. Compare the mean latencies (Mitzenmacher, The Power of Two Choices in Randomized
  Load Balancing, 2001).
result: >
  Mean latency was {round-robin: mean latency of app} with round robin and {two-choices: mean latency of app} with two
  choices.
run_for: 60s
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: poisson rate=500/s
    calls:
      ambassador: { timeout: 10s, balance: own }
  ambassador:
    kind: ambassador
    beside: app
    calls:
      backend: { deadline: 9s, timeout: 9s, balance: least-request choices=2 }
  backend:
    kind: service
    count: 8
    service_time: { mixture: [ { weight: 95%, of: 2ms }, { weight: 5%, of: 100ms } ] }

variants:
  - { id: two-choices, title: Power of two choices, set: {} }
  - { id: round-robin, title: Round robin, set: { system.ambassador.calls.backend.balance: round-robin } }

knobs:
  - { path: system.ambassador.calls.backend.balance, label: Load balancer, values: [round-robin, random, least-request choices=2, least-request choices=8] }
  - { path: system.app.arrivals, label: Load, values: [poisson rate=200/s, poisson rate=500/s, poisson rate=800/s] }

expect:
  - { invariants: all }
  - { metric: latency, of: app, stat: mean, at_most: 20ms, variant: two-choices }
  - { metric: latency, of: app, stat: mean, at_least: 23ms, variant: round-robin }
  - { metric: latency, of: app, stat: mean, variant: two-choices, at_most: 0.85 times round-robin }
