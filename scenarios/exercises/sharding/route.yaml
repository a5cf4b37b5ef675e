orrery: 2
title: "Sharding exercise: spread the keys"
patterns: [sharding]
story: >
  Your router must divide 60 keys among three stores, and send each request to the store that owns its key.
run_for: 4s
network: { preset: lan, latency: 500us }

system:
  # Writes each key once, in order, and is then stopped.
  loader:
    kind: client
    arrivals: constant rate=200/s
    keys: increasing
    mix: { put: 100% }
    calls: { router: { timeout: 1s } }
  user:
    kind: client
    arrivals: poisson rate=30/s
    keys: uniform items=60
    mix: { get: 50%, put: 50% }
    calls: { router: { timeout: 1s } }
  # Reads each key once, at the end.
  auditor:
    kind: client
    arrivals: burst size=60 rate=200/s every=3s
    keys: increasing
    mix: { get: 100% }
    calls: { router: { timeout: 1s } }
  router:
    kind: program
    checks: [linearizability]
    settings: { stores: 3, keys: 60 }
    calls: { store: { timeout: 1s } }
  store: { kind: service, count: 3, data: key-value, workers: 100, service_time: uniform 10ms..30ms, deduplicate: true }

faults:
  - { id: loaded, at: 302ms, stop: loader }

expect:
  - invariants: linearizability
    hint: Always send a key to the same store, and reply with the value that the store returns.
  - metric: success_rate
    of: loader and user and auditor
    at_least: 99%
    hint: Forward every get and put to the store that owns its key, and reply within 1 s.
  - metric: written_key_share
    of: store-1
    at_least: 12%
    hint: Each store should own about a third of the keys.
  - metric: written_key_share
    of: store-2
    at_least: 12%
    hint: Each store should own about a third of the keys.
  - metric: written_key_share
    of: store-3
    at_least: 12%
    hint: Each store should own about a third of the keys.
  - metric: relocated_keys
    of: store
    at_most: 0%
    hint: Write each key to one store only.
  - metric: latency
    of: auditor
    stat: p50
    at_least: 10ms
    hint: These replies came sooner than a store can answer. Relay its answer; do not answer from copies of your own.

stage: true
