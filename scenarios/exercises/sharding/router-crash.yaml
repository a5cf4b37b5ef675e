orrery: 2
title: "Sharding exercise: crash during the move"
patterns: [sharding]
story: >
  Your router loses power twice soon after the order, and once more later. It must remember the fourth store, finish
  the move, and never overwrite a newer value with an old copy.
run_for: 7s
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
    arrivals: burst size=60 rate=200/s every=6s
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
  - { during: 900ms..2s, overload: user, factor: 4 }
  - { during: 1s..1300ms, slow: store, factor: 3 }
  - { at: grow + 100ms..grow + 200ms, crash: router, for: 50ms }
  - { at: grow + 400ms..grow + 600ms, crash: router, for: 50ms }
  - { id: last, at: grow + 2s, crash: router, for: 50ms }

expect:
  - invariants: linearizability
    hint: This stage adds crashes during the move. After a restart, a put must not go to the old owner of a copied
      key, and a repeated copy must not overwrite it.
  - metric: success_rate
    of: user and auditor
    during: last.end + 1100ms..7s
    at_least: 99%
    hint: The router is running again, and must answer every request within 1 s.
  - metric: written_key_share
    of: store-4
    during: 0s..grow + 5s
    at_least: 8%
    hint: The new store should own about a quarter of the keys. Copy them to it within 5 s of the order.
  - metric: relocated_keys
    of: store
    at_most: 50%
    hint: Only about a quarter of the keys need to move. `key % n` moves three quarters; use consistent or rendezvous
      hashing.
  - metric: requests
    of: store-4
    during: grow + 5s..7s
    at_least: 4
    hint: After the move, send the requests for the moved keys to the new store.
  - metric: latency
    of: auditor
    stat: p50
    at_least: 10ms
    hint: These replies came sooner than a store can answer. Relay its answer; do not answer from copies of your own.

stage: true
