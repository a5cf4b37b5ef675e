orrery: 2
title: "Circuit breaker exercise: open on timeouts"
patterns: [circuit-breaker]
story: >
  The backend becomes so slow that it answers nothing in time, but it returns no errors. Your proxy must treat
  timeouts as failures, and must not send a flood of probes while it waits for one.
run_for: 12s
network: { preset: lan, latency: 500us }

system:
  client: { kind: client, arrivals: poisson rate=50/s, calls: { proxy: { timeout: 1s } } }
  proxy: { kind: program, checks: [backed-responses], calls: { backend: { timeout: 1s } } }
  backend: { kind: service, workers: 1000, service_time: uniform 100ms..250ms, effects: true }

faults:
  - { id: hang, during: 1s..7s, slow: backend, factor: 100 }

expect:
  - invariants: backed-responses
    hint: Reply "ok" only after the backend has answered "ok" to a call that you made with this request.
  - metric: requests
    of: backend
    during: hang + 2s..hang.end
    at_most: 25
    hint: The backend hangs. Count a timeout as a failure, also of a probe, and keep rejecting other requests while a probe is in
      flight.
  - metric: success_rate
    of: client
    during: hang.end + 3s..12s
    at_least: 99%
    hint: The backend has recovered. An open breaker must send a probe at least every 2 s, and close when probes
      succeed.

stage: true
