orrery: 2
title: "Circuit breaker exercise: close and open again"
patterns: [circuit-breaker]
story: >
  After an outage, single requests fail; then a second outage begins.
run_for: 15s
network: { preset: lan, latency: 500us }

system:
  client: { kind: client, arrivals: constant rate=50/s, calls: { proxy: { timeout: 1s } } }
  proxy: { kind: program, checks: [backed-responses], calls: { backend: { timeout: 1s } } }
  backend: { kind: service, workers: 1000, service_time: uniform 100ms..250ms, effects: true }

faults:
  - { id: first, during: 1s..4s, outage: backend }
  - { at: 7510ms, outage: backend, for: 20ms }
  - { at: 8110ms, outage: backend, for: 20ms }
  - { at: 8710ms, outage: backend, for: 20ms }
  - { at: 9310ms, outage: backend, for: 20ms }
  - { at: 9910ms, outage: backend, for: 20ms }
  - { at: 10510ms, outage: backend, for: 20ms }
  - { id: second, during: 11s..15s, outage: backend }

expect:
  - invariants: backed-responses
  - metric: requests
    of: backend
    during: first.end + 3s..second
    at_least: 199
    hint: The backend has recovered, and fails only one request in thirty. The breaker must be closed throughout.
  - metric: requests
    of: backend
    during: second + 2s..second.end
    at_most: 12
    hint: The backend has been failing for 2 s. A breaker that has closed must be able to open again.

stage: true
