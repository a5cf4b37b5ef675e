orrery: 2
title: "Rollback: reverse replication keeps the writes that would be lost"
patterns: [strangler-fig]
terms: [rollback, reverse replication]
story: >
  A rollback returns users to the old system. It is safe only with reverse replication, which copies writes from the
  new store back to the old one, as in the MySQL sharding system Vitess. Proxies (facade) route requests from clients
  (browser) to either the legacy system (shop) or a new service (cart). Half of the users are on the new service when
  it starts failing at 30 s. At 32 s an operator tells the controller (migration) to move them back. If the replicator
  (capture) copies writes in both directions, users find all their data. If it copies only from old to new, the writes
  that the new service acknowledged are missing. Watch the linearizability invariant, which fails when a read misses a
  completed write.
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
  shop: { kind: service, data: key-value, workers: 16, service_time: exponential mean=8ms, deduplicate: true }
  cart: { kind: service, data: key-value, workers: 16, service_time: exponential mean=4ms, deduplicate: true }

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

show: { claim: stale_reads of browser }
