orrery: 2
title: "Strangler fig exercise: move keys with writes in flight"
patterns: [strangler-fig]
story: >
  The order for 30% arrives while puts are in flight; then the clients are idle.
run_for: 6s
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
    arrivals: burst size=100 rate=200/s every=5s
    keys: increasing
    mix: { get: 100% }
    calls: { facade: { timeout: 1s } }
  writer:
    kind: client
    mix: { put: 100% }
    arrivals: burst size=100 rate=10000/s every=990ms
    keys: increasing
    calls: { facade: { timeout: 1s } }
  reader:
    kind: client
    mix: { get: 100% }
    arrivals: burst size=100 rate=10000/s every=1001ms
    keys: increasing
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
  - { at: 1100ms, stop: writer and reader }

expect:
  - invariants: linearizability
    hint: Here puts are in flight when the order arrives. The copy of a key must wait for them, and later requests for
      the copy.
  - metric: success_rate
    of: writer and auditor
    at_least: 99%
    hint: Forward every get and put to the owner of its key, and reply within 1 s.
  - metric: requests
    of: legacy and modern
    during: canary + 4s..6s
    at_most: 110
    hint: The copy must be over. Send each of the auditor's 100 gets to its owner only.
  - metric: requests
    of: modern
    during: canary + 4s..6s
    at_least: 8
    at_most: 50
    hint: The modern system should serve about 30% of the keys.
  - metric: requests
    of: modern
    during: 0s..canary
    at_most: 0
    hint: Send nothing to the modern system before the first order.
  - metric: latency
    of: loader
    stat: p50
    at_least: 10ms
    hint: These replies came sooner than the legacy system can answer. Relay its answer; do not answer from copies of
      your own.

stage: true
