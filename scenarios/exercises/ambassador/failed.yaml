orrery: 2
title: "Ambassador exercise: report a certain failure"
patterns: [ambassador]
story: >
  Every attempt at a charge fails.
run_for: 12s
network: { preset: lan, latency: 500us }

system:
  client:
    kind: client
    operation: charge
    arrivals: burst size=20 rate=1000/s every=1s
    calls: { ambassador: { timeout: 10s } }
  ambassador: { kind: program, statuses: [failed], calls: { backend: { timeout: 1s } } }
  backend: { kind: service, count: 3, workers: 1000, service_time: 10ms, error_rate: 100% }

faults:
  - { at: 1500ms, stop: client }

expect:
  - metric: requests
    of: backend
    at_least: 60
    at_most: 100
    hint: Every attempt at these 20 requests failed. Make three to five attempts for each.
  # All 20 requests must end before the client's timeout.
  - metric: throughput
    of: client
    during: 0s..10900ms
    at_least: 1.8/s
    hint: Reply "failed" when you give up. Do not leave the client waiting.

stage: true
