orrery: 2
title: "Strangler fig exercise: crash during the migration"
patterns: [strangler-fig]
story: >
  Your facade loses power during the copy, and again after the legacy system is retired. It must remember how far the
  migration has come.
run_for: 12s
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
    keys: uniform items=40
    mix: { get: 50%, put: 50% }
    calls: { facade: { timeout: 1s } }
  # Reads each key once, at the end.
  auditor:
    kind: client
    arrivals: burst size=100 rate=200/s every=11s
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
  - { id: canary, at: 1s, order: facade, name: migrate, value: 30 }
  - { id: all, at: 4s, order: facade, name: migrate, value: 100 }
  - { at: canary + 300ms..canary + 600ms, crash: facade, for: 50ms }
  - { at: all + 100ms..all + 400ms, crash: facade, for: 50ms }
  - { id: retired, during: all + 5500ms..12s, outage: legacy }
  - { id: last, at: retired + 200ms, crash: facade, for: 50ms }

expect:
  - invariants: linearizability
  - metric: success_rate
    of: user and auditor
    during: last.end + 1100ms..12s
    at_least: 99%
    hint: The facade is running again, and the modern system should have every key.
  - metric: requests
    of: legacy
    during: retired..retired.end
    at_most: 0
    hint: The legacy system is retired. Resume the copy after a restart, and save on disk that it has finished.
  - metric: requests
    of: modern
    during: 0s..canary
    at_most: 0
    hint: Send nothing to the modern system before the first order.
  - metric: written_key_share
    of: modern
    during: 0s..all
    at_most: 50%
    hint: The first order is for 30% of the keys. Leave the others with the legacy system until the next.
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
