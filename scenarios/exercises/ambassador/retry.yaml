orrery: 2
title: "Ambassador exercise: retry errors"
patterns: [ambassador]
story: >
  Each of three replicas fails one request in five. The client does not retry, so your ambassador must.
run_for: 6s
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
    error_rate: 20%

expect:
  - invariants: backed-responses
    hint: Reply "ok" only after a replica has answered "ok" to a call that you made with this request.
  - metric: success_rate
    of: client
    at_least: 95%
    hint: One attempt in five fails. Make at least three attempts before you give up.
  - metric: requests
    of: backend
    at_most: 630
    hint: The client sends about 240 requests here. Make another attempt only after an error or a timeout.

stage: true
