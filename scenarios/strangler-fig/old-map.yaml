orrery: 2
title: "Fencing: epochs keep a facade with stale routes from writing to the old system"
patterns: [strangler-fig]
terms: [fencing, stale route, system of record]
story: >
  During a migration, only one store, the system of record, may accept a user's writes. Fencing enforces this with
  version numbers, like Kafka's leader epochs: each request carries the version of its routing rules. Proxies (facade)
  route requests from clients (browser) to either the legacy system (shop) or a new service (cart). Each system has
  its own store, and a replicator (capture) copies data between the two. From 5 s to 30 s, one of the two proxies
  cannot reach the controller (migration), so it keeps using stale routes. With fencing, both stores receive a higher
  version number before any users move to the new service. The stores reject the outdated proxy's requests, which
  carry the old number, and clients retry on the other proxy. Without fencing, both stores accept writes for the same
  user, and their data diverges.
result: >
  With fencing, {epochs: success_rate of browser during 8s..30s} of the requests succeeded from 8 s to 30 s and the
  history was linearizable. Without fencing, the two systems diverged and linearizability was violated.
run_for: 42s
network: { preset: lan }

system:
  browser:
    kind: client
    count: 4
    arrivals: poisson rate=60/s
    keys: uniform items=2000
    mix: { get: 60%, put: 30%, add: 10% }
    calls: { facade: { deadline: 10s, timeout: 2s, retry: { max_attempts: 6, backoff: 10ms..100ms } } }
  facade: { kind: facade, count: 2, captures: capture, calls: { shop: { timeout: 300ms }, cart: { timeout: 300ms } } }
  migration: { kind: migration, plan: '10%, 50%, primary', guards: { good: 5, requests: 20 }, cutover_timeout: 2s }
  capture: { kind: change-capture, lag: 700ms, calls: { shop: { timeout: 500ms }, cart: { timeout: 500ms } } }
  shop: { kind: service, data: key-value, workers: 16, service_time: exponential mean=5ms, deduplicate: true }
  cart: { kind: service, data: key-value, workers: 16, service_time: exponential mean=3ms, deduplicate: true }

faults:
  - { id: cut-off, during: 5s..30s, partition: facade-2 <-> migration }

variants:
  - { id: epochs, title: Fencing, set: {} }
  - { id: no-epochs, title: No fencing, set: { system.facade.fencing: false } }

expect:
  - { invariants: all, variant: epochs }
  - { invariants: single-system-of-record, is: violated, variant: no-epochs }
  - { invariants: both-sides-agree, is: violated, variant: no-epochs }
  - { invariants: linearizability, is: violated, variant: no-epochs }
  - { metric: success_rate, of: browser, at_least: 99%, variant: epochs }

show: { claim: stale_reads of browser }
