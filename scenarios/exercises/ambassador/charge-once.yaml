orrery: 1
title: "Ambassador exercise: charge only once"
patterns: [ambassador]
story: >
  The client now sends charges, and one attempt in four takes two seconds. Your ambassador must retry without charging
  anybody twice. Each replica remembers only the requests that it has carried out itself.
run_for: 6s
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

expect:
  - invariants: backed-responses
    hint: Reply "ok" only after a replica has answered "ok" to a call that you made with this request.
  - metric: success_rate
    of: client
    at_least: 90%
    hint: One attempt in four is too slow for the client. Time it out early enough for at least two more attempts.
  - metric: double_effects
    of: backend
    at_most: 0
    hint: An attempt that timed out may still be carried out. Retry a charge on the same replica and with the same
      idempotency key.
