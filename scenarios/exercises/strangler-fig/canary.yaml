orrery: 2
title: "Strangler fig exercise: move 30% of the keys"
patterns: [strangler-fig]
story: >
  An operator orders 30% of the keys to the modern system, which starts empty. Users must not notice. Later the share
  rises to 70%.
run_for: 11s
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
    arrivals: burst size=100 rate=200/s every=5s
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
  - { at: 6s, stop: auditor }
  - { at: 6s, order: facade, name: migrate, value: 70 }

expect:
  - invariants: linearizability
    hint: Choose the system by the key, not at random for each request, and copy a key before you read it from the
      modern system.
  - metric: success_rate
    of: loader and user and auditor
    at_least: 99%
    hint: Forward every get and put to the system that owns its key, and reply within 1 s.
  - metric: written_key_share
    of: modern
    during: 0s..canary + 4s
    at_least: 8%
    at_most: 50%
    hint: After this order, the modern system should hold about 30% of the keys.
  - metric: requests
    of: modern
    during: canary + 4s..6s
    at_least: 15
    hint: Serve the moved keys from the modern system.
  - metric: requests
    of: modern
    during: 0s..canary
    at_most: 0
    hint: Send nothing to the modern system before the first order.
  - metric: written_key_share
    of: modern
    at_least: 51%
    at_most: 90%
    hint: After the second order, the modern system should hold about 70% of the keys. Use the value of the order.
  - metric: latency
    of: loader
    stat: p50
    at_least: 10ms
    hint: These replies came sooner than the legacy system can answer. Relay its answer; do not answer from copies of
      your own.

stage: true
