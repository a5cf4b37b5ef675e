orrery: 2
title: "Circuit breaker exercise: forward requests"
patterns: [circuit-breaker]
story: >
  Your proxy stands between a client and a healthy backend. It must forward each request and return the answer.
run_for: 3s
network: { preset: lan, latency: 500us }

system:
  client: { kind: client, arrivals: poisson rate=50/s, calls: { proxy: { timeout: 1s } } }
  proxy: { kind: program, checks: [backed-responses], calls: { backend: { timeout: 1s } } }
  backend: { kind: service, workers: 1000, service_time: uniform 100ms..250ms, effects: true }

expect:
  - invariants: backed-responses
    hint: Reply "ok" only after the backend has answered "ok" to a call that you made with this request.
  - metric: success_rate
    of: client
    at_least: 99%
    hint: The backend is healthy here. Forward every request, and give the backend at least 300 ms to answer.

stage: true
