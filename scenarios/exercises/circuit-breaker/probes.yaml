orrery: 2
title: "Circuit breaker exercise: keep probing"
patterns: [circuit-breaker]
story: >
  The backend fails every request after 200 ms, for 16 s.
run_for: 16s
network: { preset: lan, latency: 500us }

system:
  client: { kind: client, arrivals: constant rate=50/s, calls: { proxy: { timeout: 1s } } }
  proxy: { kind: program, checks: [backed-responses], calls: { backend: { timeout: 1s } } }
  backend: { kind: service, workers: 1000, service_time: 200ms, error_rate: 100%, effects: true }

expect:
  - state: busy_workers
    of: backend
    during: 3s..16s
    at_most: 1
    hint: Reject the other requests while you wait for a probe.
  - metric: requests
    of: backend
    during: 3s..16s
    at_most: 53
    hint: Send at most four probes a second.
  - metric: requests
    of: backend
    during: 6s..8500ms
    at_least: 1
    hint: An open breaker must send a probe at least every 2 s, however long the outage lasts.
  - metric: requests
    of: backend
    during: 8500ms..11s
    at_least: 1
    hint: An open breaker must send a probe at least every 2 s, however long the outage lasts.
  - metric: requests
    of: backend
    during: 11s..13500ms
    at_least: 1
    hint: An open breaker must send a probe at least every 2 s, however long the outage lasts.
  - metric: requests
    of: backend
    during: 13500ms..16s
    at_least: 1
    hint: An open breaker must send a probe at least every 2 s, however long the outage lasts.
  - event: request_rejected
    of: proxy
    during: 3s..16s
    at_least: 550
    hint: While the breaker is open, reply with the status "rejected".
  - metric: mean_queue_length
    of: proxy
    during: 3s..16s
    at_most: 2
    hint: Reply "rejected" at once while the breaker is open, and pass the answer to a probe on.

stage: true
