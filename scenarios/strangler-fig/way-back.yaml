orrery: 1
title: "Rollback: writes are lost without reverse replication"
patterns: [strangler-fig]
terms: [rollback, reverse replication]
story: >
  A rollback is safe only with reverse replication from the new store to the old one, as in Vitess MoveTables. The
  `facade` proxies route half of the `browser` users to the new service `cart`, which starts failing at 30 s. At 32 s
  an admin command has the controller `migration` roll back to the legacy `shop`. If `capture` replicates in both
  directions, users find all their data. If it replicates only forwards, the writes that `cart` acknowledged are
  missing. Watch the linearizability invariant.
result: >
  With reverse replication, {both-ways: success_rate of browser} of the requests succeeded and no write was lost.
  Without it, acknowledged writes were missing after the rollback.
run_for: 60s
network: { preset: lan }

system:
  browser:
    kind: client
    count: 4
    arrivals: poisson rate=60/s
    keys: uniform items=800
    mix: { get: 60%, put: 30%, add: 10% }
    calls: { facade: { deadline: 3s, timeout: 700ms, retry: { max_attempts: 5, backoff: 20ms..200ms } } }
  facade: { kind: facade, count: 2, captures: capture, calls: { shop: { timeout: 500ms }, cart: { timeout: 500ms } } }
  migration: { kind: migration, plan: '10%, 50%', guards: { good: 2, requests: 40, errors: 5% }, cutover_timeout: 3s }
  capture: { kind: change-capture, lag: 20ms, calls: { shop: { timeout: 500ms }, cart: { timeout: 500ms } } }
  shop: { kind: service, data: key-value, workers: 16, service_time: exponential mean=8ms }
  cart: { kind: service, data: key-value, workers: 16, service_time: exponential mean=4ms }

faults:
  - { id: breaks, during: 30s..60s, outage: cart, rate: 30% }
  - { id: back, at: 32s, set-route: migration, route: cart, state: legacy }

variants:
  - { id: both-ways, title: Reverse replication, set: {} }
  - { id: one-way, title: Forward replication only, set: { system.capture.reverse: false } }

expect:
  - { invariants: all, variant: both-ways }
  - { invariants: linearizability, is: violated, variant: one-way }
  - { invariants: both-sides-agree, is: violated, variant: one-way }
  - { metric: rollbacks, of: migration, is: 1 }
