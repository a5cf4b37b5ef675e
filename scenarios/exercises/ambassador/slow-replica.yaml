orrery: 2
title: "Ambassador exercise: avoid a slow replica"
patterns: [ambassador]
story: >
  Each replica in turn becomes very slow for two seconds. Your ambassador must get reads answered by the other two.
run_for: 7s
network: { preset: lan, latency: 500us }

system:
  client: { kind: client, operation: get, arrivals: poisson rate=40/s, calls: { ambassador: { timeout: 1s } } }
  ambassador: { kind: program, checks: [backed-responses], calls: { backend: { timeout: 1s } } }
  backend:
    kind: service
    count: 3
    workers: 1000
    service_time: uniform 5ms..15ms
    effects: true
    idempotent: true

faults:
  - { during: 1s..3s, slow: backend-1, factor: 300 }
  - { during: 3s..5s, slow: backend-2, factor: 300 }
  - { during: 5s..7s, slow: backend-3, factor: 300 }

expect:
  - invariants: backed-responses
    hint: Reply "ok" only after a replica has answered "ok" to a call that you made with this request.
  - metric: success_rate
    of: client
    at_least: 98%
    hint: Two replicas are always healthy. Give each attempt a short timeout, and retry a get on another replica.
  - metric: latency
    stat: p90
    of: client
    at_most: 300ms
    hint: A healthy replica answers within 20 ms. Do not wait much longer before you try another.
  - metric: requests
    of: backend
    at_most: 600
    hint: The client sends about 280 requests. Do not send each of them to every replica.

stage: true
