orrery: 2
title: "Sharding exercise: move keys with writes in flight"
patterns: [sharding]
story: >
  The order arrives while a put for every key is in flight.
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
  writer:
    kind: client
    mix: { put: 100% }
    arrivals: burst size=60 rate=10000/s every=993ms
    keys: increasing
    calls: { router: { timeout: 1s } }
  reader:
    kind: client
    mix: { get: 100% }
    arrivals: burst size=60 rate=10000/s every=1004ms
    keys: increasing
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
  - { at: 1100ms, stop: writer and reader }

expect:
  - invariants: linearizability
    hint: Here puts are in flight when the order arrives. The copy of a key must wait for them, and later requests for
      the copy.
  - metric: success_rate
    of: writer and auditor
    at_least: 99%
    hint: Forward every get and put to the owner of its key, and reply within 1 s.
  - metric: written_key_share
    of: store-4
    during: 0s..grow + 4s
    at_least: 8%
    hint: The new store should own about a quarter of the keys. Copy them to it within 4 s of the order.
  - metric: relocated_keys
    of: store
    at_most: 50%
    hint: Only about a quarter of the keys need to move. Leave the others where they are.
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
