orrery: 2
title: "Strangler fig exercise: put a facade in front"
patterns: [strangler-fig]
story: >
  The migration has not begun. Your facade must pass every request to the legacy system.
run_for: 3s
network: { preset: lan, latency: 500us }

system:
  # Writes each key once, in order, and is then stopped.
  loader:
    kind: client
    arrivals: constant rate=200/s
    keys: increasing
    mix: { put: 100% }
    calls: { facade: { timeout: 1s } }
  user:
    kind: client
    arrivals: poisson rate=30/s
    keys: uniform items=100
    mix: { get: 50%, put: 50% }
    calls: { facade: { timeout: 1s } }
  # Reads each key once, at the end.
  auditor:
    kind: client
    arrivals: burst size=100 rate=200/s every=2s
    keys: increasing
    mix: { get: 100% }
    calls: { facade: { timeout: 1s } }
  facade:
    kind: program
    checks: [linearizability]
    settings: { keys: 100 }
    calls: { legacy: { timeout: 1s }, modern: { timeout: 1s } }
  legacy: { kind: service, data: key-value, workers: 100, service_time: uniform 10ms..30ms, deduplicate: true }
  modern: { kind: service, data: key-value, workers: 100, service_time: uniform 1ms..3ms, deduplicate: true }

faults:
  - { id: loaded, at: 502ms, stop: loader }

expect:
  - invariants: linearizability
    hint: Reply with the value that the legacy system returns.
  - metric: success_rate
    of: loader and user and auditor
    at_least: 99%
    hint: Forward every get and put to the system that owns its key, and reply within 1 s.
  - metric: written_key_share
    of: legacy
    at_least: 100%
    hint: Until the first order, the legacy system owns every key.
  - metric: requests
    of: modern
    at_most: 0
    hint: Send nothing to the modern system before the first order.
  - metric: latency
    of: loader
    stat: p50
    at_least: 10ms
    hint: These replies came sooner than the legacy system can answer. Relay its answer; do not answer from copies of
      your own.

stage: true
