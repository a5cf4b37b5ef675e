orrery: 2
title: "Sharding exercise: add a store"
patterns: [sharding]
story: >
  An operator adds a fourth store while no client is active. Your router must move a fair share of the keys to it, and
  leave the other keys where they are.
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

expect:
  - invariants: linearizability
    hint: Copy a key's value to its new owner before you read the key there.
  - metric: success_rate
    of: loader and auditor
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
  - metric: requests
    of: store
    during: grow + 4s..6s
    at_most: 66
    hint: The move must be over. Send each of the auditor's 60 gets to one store only.
  - metric: latency
    of: auditor
    stat: p50
    at_least: 10ms
    hint: These replies came sooner than a store can answer. Relay its answer; do not answer from copies of your own.

stage: true
