orrery: 2
title: "Strangler fig exercise: survive faults at your own steps"
patterns: [strangler-fig]
story: >
  The second order arrives during the first copy, and the facade loses power just after its own calls and syncs. A
  few puts arrive meanwhile.
run_for: 8s
network: { preset: lan, latency: 500us }

system:
  # Writes each key once, in order, and is then stopped.
  loader:
    kind: client
    arrivals: constant rate=200/s
    keys: increasing
    mix: { put: 100% }
    calls: { facade: { timeout: 1s } }
  # Reads each key once, at the end.
  auditor:
    kind: client
    arrivals: burst size=100 rate=200/s every=7s
    keys: increasing
    mix: { get: 100% }
    calls: { facade: { timeout: 1s } }
  writer:
    kind: client
    arrivals: poisson rate=50/s
    keys: uniform items=100
    mix: { put: 100% }
    calls: { facade: { timeout: 1s } }
  facade:
    kind: program
    checks: [linearizability]
    trigger: { fault: crash, send: 2%, sync: 60%, for: 50ms, during: 1150ms..1800ms, times: 4 }
    settings: { keys: 100 }
    calls: { legacy: { timeout: 1s }, modern: { timeout: 1s } }
  legacy: { kind: service, data: key-value, workers: 100, service_time: uniform 10ms..30ms, deduplicate: true }
  modern: { kind: service, data: key-value, workers: 100, service_time: uniform 1ms..3ms, deduplicate: true }

faults:
  - { id: loaded, at: 502ms, stop: loader }
  - { id: canary, at: 1s, order: facade, name: migrate, value: 30 }
  - { id: all, at: 1050ms, order: facade, name: migrate, value: 100 }
  - { at: 1150ms, start: writer }
  - { at: 2100ms, stop: writer }
  - { id: retired, during: all + 5s..8s, outage: legacy }

expect:
  - invariants: linearizability
  - metric: success_rate
    of: auditor
    at_least: 99%
    hint: The legacy system is retired, so the modern one must have every key.
  - metric: requests
    of: legacy
    during: retired..retired.end
    at_most: 0
    hint: The legacy system is retired. Finish the copy before that, also after a restart and a second order.
  - metric: requests
    of: modern
    during: 0s..canary
    at_most: 0
    hint: Send nothing to the modern system before the first order.
  - metric: written_key_share
    of: modern
    during: 0s..retired
    at_least: 100%
    hint: The modern system must have every key when the legacy one is retired.
  - metric: latency
    of: loader
    stat: p50
    at_least: 10ms
    hint: These replies came sooner than the legacy system can answer. Relay its answer; do not answer from copies of
      your own.

stage: true
