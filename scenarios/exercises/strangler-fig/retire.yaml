orrery: 2
title: "Strangler fig exercise: retire the legacy system"
patterns: [strangler-fig]
story: >
  The operator orders all keys to move, and five seconds later the legacy system is retired. Users keep writing while
  your facade copies the data, and many keys are not used at all until the final read.
run_for: 10s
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
    arrivals: burst size=100 rate=200/s every=9s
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
  - { during: 3900ms..4800ms, overload: user, factor: 6 }
  - { id: retired, during: all + 5s..10s, outage: legacy }

expect:
  - invariants: linearizability
  - metric: success_rate
    of: loader and user and auditor
    at_least: 99%
    hint: Every request must succeed within 1 s, also after the legacy system is retired.
  - metric: requests
    of: legacy
    during: retired..retired.end
    at_most: 0
    hint: The legacy system is retired. Copy every key before that, also those that nobody asks for, and then stop
      calling it.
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
