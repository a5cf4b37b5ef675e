orrery: 2
title: "Circuit breaker exercise: tolerate occasional errors"
patterns: [circuit-breaker]
story: >
  The backend fails one request in twenty, which is normal for it, and later has a real outage. Your proxy must tell
  the two apart.
run_for: 11s
network: { preset: lan, latency: 500us }

system:
  client: { kind: client, arrivals: poisson rate=50/s, calls: { proxy: { timeout: 1s } } }
  proxy: { kind: program, checks: [backed-responses], calls: { backend: { timeout: 1s } } }
  backend: { kind: service, workers: 1000, service_time: uniform 100ms..250ms, effects: true, error_rate: 5% }

faults:
  - { id: outage, during: 6s..11s, outage: backend }

expect:
  - invariants: backed-responses
    hint: Reply "ok" only after the backend has answered "ok" to a call that you made with this request.
  - metric: success_rate
    of: client
    during: 0s..outage
    at_least: 70%
    hint: The backend answers 95% of its requests here, so the breaker should stay closed. Open it only after several
      recent failures, not after one or after a lifetime total.
  - metric: requests
    of: backend
    during: outage + 2s..outage.end
    at_most: 20
    hint: The backend has been failing for 2 s, so the breaker should be open, however many requests succeeded before.
  - metric: requests
    of: backend
    during: outage + 2s..outage.end
    at_least: 1
    hint: An open breaker must send a probe at least every 2 s.

stage: true
