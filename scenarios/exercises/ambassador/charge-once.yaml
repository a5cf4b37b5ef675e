orrery: 2
title: "Ambassador exercise: charge only once"
patterns: [ambassador]
story: >
  The client now sends charges, and one attempt in four takes two seconds. Your ambassador must retry without charging
  anybody twice. Each replica remembers only the requests that it has carried out itself. Later, some attempts also
  fail.
run_for: 11s
network: { preset: lan, latency: 500us }

system:
  client: { kind: client, operation: charge, arrivals: poisson rate=40/s, calls: { ambassador: { timeout: 1s } } }
  ambassador: { kind: program, checks: [backed-responses], calls: { backend: { timeout: 1s } } }
  backend:
    kind: service
    count: 3
    workers: 1000
    service_time: { mixture: [{ weight: 75%, of: 10ms }, { weight: 25%, of: 2s }] }
    effects: true
    idempotent: true

faults:
  - { id: errors, during: 6s..11s, outage: backend, rate: 30% }

expect:
  - invariants: backed-responses
    hint: Reply "ok" only after a replica has answered "ok" to a call that you made with this request.
  - metric: success_rate
    of: client
    during: 0s..errors
    at_least: 90%
    hint: One attempt in four is too slow for the client. Time it out early enough for at least two more attempts.
  - metric: double_effects
    of: backend
    at_most: 0
    hint: An attempt that timed out may still be carried out. Retry a charge on the same replica and with the same
      idempotency key, even if a later attempt there fails.
  - metric: requests
    of: backend
    during: 0s..errors
    at_most: 630
    hint: The client sends about 240 requests here. Make another attempt only after an error or a timeout.

stage: true
