orrery: 2
title: "Ambassador exercise: report an unknown outcome"
patterns: [ambassador]
story: >
  Every attempt at the first 20 charges times out. For the next 20, the first attempt times out and the others fail.
run_for: 13s
network: { preset: lan, latency: 500us }

system:
  client:
    kind: client
    operation: charge
    arrivals: burst size=20 rate=1000/s every=1s
    calls: { ambassador: { timeout: 10s } }
  ambassador: { kind: program, statuses: [unknown], calls: { backend: { timeout: 1s } } }
  backend: { kind: service, count: 3, workers: 1000, service_time: 20s, effects: true, idempotent: true }

faults:
  - { during: 2040ms..13s, outage: backend }
  - { at: 2500ms, stop: client }

expect:
  - metric: requests
    of: backend
    at_least: 80
    at_most: 200
    hint: No attempt at these 40 requests succeeded. Retry after a timeout, up to five attempts for each.
  # All 20 requests must end before the client's timeout.
  - metric: throughput
    of: client
    during: 0s..10900ms
    at_least: 1.8/s
    hint: Reply "unknown" when you give up. Do not leave the client waiting.

stage: true
