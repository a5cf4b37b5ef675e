orrery: 2
title: "Sharding exercise: move keys under load"
patterns: [sharding]
story: >
  The fourth store is added while users read and write, and the load slows the stores down. No write may be lost and
  no read may be stale while keys move.
run_for: 6s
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
    keys: uniform items=30
    mix: { get: 50%, put: 50% }
    calls: { router: { timeout: 1s } }
  # Reads each key once, at the end.
  auditor:
    kind: client
    arrivals: burst size=60 rate=200/s every=5s
    keys: increasing
    mix: { get: 100% }
    calls: { router: { timeout: 1s } }
  router:
    kind: program
    checks: [linearizability]
    settings: { stores: 3, keys: 60 }
    calls: { store: { timeout: 1s } }
  store: { kind: service, count: 4, data: key-value, workers: 100, service_time: uniform 10ms..30ms, deduplicate: true }

faults:
  - { id: loaded, at: 302ms, stop: loader }
  - { id: store-starts, at: 900ms, start: store-4 }
  - { id: grow, at: 1s, order: router, name: add-store, value: 4 }
  - { id: surge, during: 900ms..2200ms, overload: user, factor: 6 }
  - { id: slow-stores, during: 900ms..2200ms, slow: store, factor: 3 }

expect:
  - invariants: linearizability
    hint: A put that reaches the old owner during or after the copy is lost. Let requests for a key wait while it is
      copied, and let the copy wait for those in flight.
  - metric: success_rate
    of: loader and user and auditor
    at_least: 99%
    hint: Forward every get and put to the store that owns its key, and reply within 1 s.
  - metric: written_key_share
    of: store-4
    during: 0s..grow + 4s
    at_least: 8%
    hint: The new store should own about a quarter of the keys. Copy them to it within 4 s of the order.
  - metric: relocated_keys
    of: store
    at_most: 50%
    hint: Only about a quarter of the keys need to move. `key % n` moves three quarters; use consistent or rendezvous
      hashing.
  - metric: requests
    of: store-4
    during: grow + 4s..6s
    at_least: 4
    hint: After the move, send the requests for the moved keys to the new store.
  - metric: latency
    of: auditor
    stat: p50
    at_least: 10ms
    hint: These replies came sooner than a store can answer. Relay its answer; do not answer from copies of your own.

stage: true
