orrery: 2
title: "Ambassador exercise: count the attempts"
patterns: [ambassador]
story: >
  The client waits 10 s. Every attempt at 20 charges fails; later, errors and slow attempts are mixed. At the
  end every attempt fails again, for gets that may take 10 s and then for gets that may take 25 ms.
run_for: 33s
network: { preset: lan, latency: 500us }

system:
  client: { kind: client, operation: charge, arrivals: burst size=20 rate=1000/s every=1s, calls: { ambassador: { timeout: 10s } } }
  later: { kind: client, operation: charge, arrivals: poisson rate=40/s, calls: { ambassador: { timeout: 1s } } }
  reader: { kind: client, operation: get, arrivals: burst size=20 rate=1000/s every=21s, calls: { ambassador: { timeout: 10s } } }
  hasty: { kind: client, operation: get, arrivals: burst size=5 rate=10000/s every=32s, calls: { ambassador: { timeout: 25ms } } }
  ambassador: { kind: program, checks: [backed-responses], calls: { backend: { timeout: 1s } } }
  backend:
    kind: service
    count: 3
    workers: 1000
    service_time: { mixture: [{ weight: 75%, of: 10ms }, { weight: 25%, of: 2s }] }
    error_rate: 30%
    effects: true
    idempotent: true

faults:
  - { id: outage, during: 0s..12s, outage: backend }
  - { at: 1500ms, stop: client }
  - { at: 12s, start: later }
  - { at: 17s, stop: later }
  - { during: 20s..33s, outage: backend }

expect:
  - invariants: backed-responses
  - metric: requests
    of: backend
    during: outage..outage.end
    at_least: 60
    at_most: 100
    hint: Every attempt at these 20 requests failed at once. Make three to five attempts for each.
  # All 20 requests must end before the client's timeout.
  - metric: throughput
    of: client
    during: 0s..10900ms
    at_least: 1.8/s
    hint: Reply "failed" when you give up. Do not leave the client waiting.
  - metric: success_rate
    of: later
    at_least: 50%
    hint: Retry after errors and after timeouts.
  - metric: double_effects
    of: backend
    at_most: 0
    hint: After an attempt has timed out, stay with its replica, even if a later attempt there fails.
  - metric: requests
    of: backend
    during: 21s..32s
    at_least: 60
    at_most: 100
    hint: Every attempt at these 20 gets failed at once. Make three to five attempts for each.
  - metric: requests
    of: backend
    during: 32029ms..33s
    at_most: 0
    hint: These requests had a deadline of 25 ms. Check it just before each attempt, after any pause.

stage: true
