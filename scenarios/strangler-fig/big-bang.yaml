orrery: 2
title: "Big-bang migration: a slow service rolls back all routes, instead of one"
patterns: [strangler-fig]
terms: [big-bang migration, canary, rollback, blast radius]
story: >
  A big-bang migration moves all users to a new system at once. A canary rollout, as with the Kubernetes tool Flagger,
  moves a few first, which limits the harm a fault can do (its blast radius). Proxies (facade) route requests from
  clients (browser) to either the legacy system (shop) or five new services (catalogue, search, cart, account,
  checkout). The account service is too slow for its full load. In the big bang, it is overloaded for about 30
  seconds, until the controller (migration) returns all traffic to the legacy system. When each service is rolled out
  separately and gradually, a latency check detects the problem early. The rollback affects only the slow service, and
  the other four finish migrating.
result: >
  With the big bang, {big-bang: success_rate of browser during 10s..30s} of the requests succeeded from 10 s to 30 s.
  All five routes were rolled back. Route by route, {route-by-route: success_rate of browser} succeeded overall and four
  routes moved.
run_for: 90s
network: { preset: lan }

system:
  browser:
    kind: client
    count: 5
    arrivals: poisson rate=100/s
    keys: uniform items=5000
    operation: page
    calls: { facade: { timeout: 1s, retry: { max_attempts: 3, backoff: 100ms..1s, jitter: full } } }
  facade:
    kind: facade
    count: 2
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
    plan: 5%, 25%, primary, retired
    guards: { good: 2, requests: 20, latency: 200ms }
  shop: { kind: service, workers: 32, service_time: exponential mean=12ms }
  catalogue: { kind: service, workers: 8, service_time: exponential mean=6ms }
  search: { kind: service, workers: 8, service_time: exponential mean=8ms }
  cart: { kind: service, workers: 8, service_time: exponential mean=5ms }
  account: { kind: service, workers: 1, service_time: exponential mean=25ms }
  checkout: { kind: service, workers: 8, service_time: exponential mean=9ms }

variants:
  - { id: route-by-route, title: Route by route, set: {} }
  - id: big-bang
    title: Big bang
    set:
      system.migration.plan: primary, retired
      system.migration.max_concurrent: 5
      system.migration.interval: 10s
      system.migration.together: true
      system.migration.guards.good: 6
      system.migration.guards.bad: 2

knobs:
  - { path: system.account.workers, label: Account service workers, values: [1, 2, 4, 8] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: browser, at_least: 99.5%, variant: route-by-route }
  - { metric: rollbacks, of: migration, is: 1, variant: route-by-route }
  - { metric: new_share, of: facade, during: 85s..90s, at_least: 75%, variant: route-by-route }
  - { metric: success_rate, of: browser, during: 12s..30s, at_most: 90%, variant: big-bang }
  - { metric: rollbacks, of: migration, is: 5, variant: big-bang }
  - { state: routes_moved, of: each facade, during: 89s..90s, is: 4, variant: route-by-route }

show: { layout: layers, hide: [migration] }
