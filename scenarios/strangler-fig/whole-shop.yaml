orrery: 2
title: "Strangler fig: migrating a monolith route by route"
patterns: [strangler-fig]
terms: [strangler fig, monolith, facade, backfill, shadow traffic, canary, cutover]
story: >
  A strangler fig migration gradually replaces one large application, a monolith, behind a proxy such as nginx or
  Envoy. Proxies (facade) route requests from clients (browser) to either the monolith (shop) or five new services
  (catalogue, search, cart, account, checkout). A controller (migration) introduces each service in stages. First, a
  backfill copies the existing data. Shadow traffic then tests the service on copies of requests. A canary stage sends
  it 5% and then 25% of the users, and the cutover sends it all users. Finally, the replaced part of the monolith is
  retired. Until then, a replicator (capture) copies writes in both directions, so users find their data in either
  system. Watch traffic move to the new services while requests keep succeeding.
result: >
  Over the whole run, {success_rate of browser} of the requests succeeded. From 90 s to 95 s the new services received
  {new_share of facade during 90s..95s} of the traffic.
run_for: 95s
network: { preset: lan }

system:
  browser:
    kind: client
    count: 5
    arrivals: poisson rate=100/s
    keys: uniform items=5000
    mix: { get: 85%, put: 10%, add: 5% }
    calls:
      facade: { timeout: 1s }
  facade:
    kind: facade
    count: 2
    noise: 0.2%
    captures: capture
    calls:
      shop: { timeout: 800ms }
      catalogue: { timeout: 800ms }
      search: { timeout: 800ms }
      cart: { timeout: 800ms }
      account: { timeout: 800ms }
      checkout: { timeout: 800ms }
  migration:
    kind: migration
    max_concurrent: 2
    plan: shadow, 5%, 25%, primary, retired
    guards: { good: 2, requests: 20 }
  capture:
    kind: change-capture
    lag: uniform 10ms..30ms
    backfill: { pause: 5ms }
    calls:
      shop: { timeout: 500ms }
      catalogue: { timeout: 500ms }
      search: { timeout: 500ms }
      cart: { timeout: 500ms }
      account: { timeout: 500ms }
      checkout: { timeout: 500ms }
  shop: { kind: service, data: key-value, data_size: 1GiB, workers: 32, service_time: exponential mean=12ms }
  catalogue: { kind: service, data: key-value, workers: 8, service_time: exponential mean=6ms }
  search: { kind: service, data: key-value, workers: 8, service_time: exponential mean=8ms }
  cart: { kind: service, data: key-value, workers: 8, service_time: exponential mean=5ms }
  account: { kind: service, data: key-value, workers: 8, service_time: exponential mean=5ms }
  checkout: { kind: service, data: key-value, workers: 8, service_time: exponential mean=9ms }

knobs:
  - { path: system.migration.max_concurrent, label: Concurrent routes, values: [1, 2, 5] }
  - { path: system.capture.lag, label: Replication lag, values: [1ms, uniform 10ms..30ms, 200ms, 1s] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: browser, at_least: 99.9% }
  - { metric: rollbacks, of: migration, is: 0 }
  - { metric: wrong_answers, of: facade, is: 0 }

show: { layout: layers, hide: [capture, migration], claim: new_share of facade }
