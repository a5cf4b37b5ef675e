orrery: 2
title: "Sharding exercise: survive faults at your own steps"
patterns: [sharding]
story: >
  The router loses power just after its own calls and syncs, while no client is active.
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
    trigger: { fault: crash, send: 20%, sync: 50%, for: 50ms, during: 1200ms..2s, times: 4 }
    settings: { stores: 3, keys: 60 }
    calls: { store: { timeout: 1s } }
  store: { kind: service, count: 4, data: key-value, workers: 100, service_time: uniform 10ms..30ms, deduplicate: true }

faults:
  - { id: loaded, at: 302ms, stop: loader }
  - { id: store-starts, at: 900ms, start: store-4 }
  - { id: grow, at: 1s, order: router, name: add-store, value: 4 }
  - { during: 1s..1100ms, slow: store, factor: 3 }
  - { at: 1101ms, crash: router, for: 50ms }

expect:
  - invariants: linearizability
  - metric: success_rate
    of: auditor
    at_least: 99%
    hint: Forward every get and put to the owner of its key, and reply within 1 s.
  - metric: written_key_share
    of: store-4
    during: 0s..grow + 5s
    at_least: 8%
    hint: The new store should own about a quarter of the keys. Copy them to it within 5 s of the order.
  - metric: requests
    of: store
    during: grow + 5s..7s
    at_most: 66
    hint: The move must be over. Resume it after a restart, without waiting for requests.
  - metric: relocated_keys
    of: store
    at_most: 50%
    hint: Only about a quarter of the keys need to move. Leave the others where they are.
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
