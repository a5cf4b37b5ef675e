orrery: 2
title: "Circuit breaker exercise: open on errors"
patterns: [circuit-breaker]
story: >
  The backend fails every request for six seconds. Your proxy must stop sending it traffic, and resume when it has
  recovered.
run_for: 12s
network: { preset: lan, latency: 500us }

system:
  client: { kind: client, arrivals: poisson rate=50/s, calls: { proxy: { timeout: 1s } } }
  proxy: { kind: program, checks: [backed-responses], calls: { backend: { timeout: 1s } } }
  backend: { kind: service, workers: 1000, service_time: uniform 100ms..250ms, effects: true }

faults:
  - { id: outage, during: 1s..7s, outage: backend }

expect:
  - invariants: backed-responses
    hint: Reply "ok" only after the backend has answered "ok" to a call that you made with this request.
  - metric: requests
    of: backend
    during: outage + 2s..outage.end
    at_most: 25
    hint: The backend has been failing for 2 s, so the breaker should be open. Reject requests without calling the
      backend, except for a few probes.
  - metric: success_rate
    of: client
    during: outage.end + 3s..12s
    at_least: 99%
    hint: The backend has recovered. An open breaker must send a probe at least every 2 s, and close when probes
      succeed.

stage: true
