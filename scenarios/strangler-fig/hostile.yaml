orrery: 2
title: "Online migration: fenced cutovers keep the data consistent under random faults"
patterns: [strangler-fig]
terms: [online migration, cutover]
story: >
  An online migration moves data to a new system while clients keep using it. This scenario tests a migration by
  injecting random faults, as the testing tool Jepsen does. Proxies (facade) route requests from clients (browser) to
  either the legacy system (shop) or five new services (catalogue, search, cart, account, checkout). A controller
  (migration) runs the rollout, and a replicator (capture) copies the data. From 5 s to 90 s, servers are crashed,
  paused and disconnected at random. Depending on the random seed, cutovers (switches to a new service) are postponed
  or undone, and the migration may not finish. Throughout, every read must reflect all writes completed before it
  began (linearizability).
result: >
  During the faults {success_rate of browser during nemesis} of the requests succeeded, and afterwards
  {success_rate of browser during nemesis.end..120s}. No invariant was violated.
run_for: 120s
network: { preset: lan, stream: { reset_after: 1s } }

system:
  browser:
    kind: client
    count: 5
    arrivals: poisson rate=60/s
    keys: uniform items=5000
    mix: { get: 85%, put: 10%, add: 5% }
    calls:
      facade: { deadline: 5s, timeout: 700ms, retry: { max_attempts: 6, backoff: 20ms..500ms, jitter: full } }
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
    retry_after: 3s
    guards: { good: 2, requests: 20, bad: 2 }
  capture:
    kind: change-capture
    lag: uniform 10ms..30ms
    calls:
      shop: { timeout: 500ms }
      catalogue: { timeout: 500ms }
      search: { timeout: 500ms }
      cart: { timeout: 500ms }
      account: { timeout: 500ms }
      checkout: { timeout: 500ms }
  # Without a limit on its queue, retries can keep the shop overloaded after the faults have ended.
  shop: { kind: service, data: key-value, workers: 32, service_time: exponential mean=12ms, queue: { limit: 500 }, deduplicate: true }
  catalogue: { kind: service, data: key-value, workers: 8, service_time: exponential mean=6ms, deduplicate: true }
  search: { kind: service, data: key-value, workers: 8, service_time: exponential mean=8ms, deduplicate: true }
  cart: { kind: service, data: key-value, workers: 8, service_time: exponential mean=5ms, deduplicate: true }
  account: { kind: service, data: key-value, workers: 8, service_time: exponential mean=5ms, deduplicate: true }
  checkout: { kind: service, data: key-value, workers: 8, service_time: exponential mean=9ms, deduplicate: true }

nemesis: { profile: hostile, during: 5s..90s, of: 'facade and migration and capture and shop and catalogue and search and cart and account and checkout' }

knobs:
  - { path: nemesis.profile, label: Fault profile, values: [calm, rough, hostile] }
  - { path: nemesis.rate, label: Fault rate, values: [20/min, 60/min, 200/min] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: browser, during: 95s..120s, at_least: 99% }
accept: [failed requests at browser]
show: { claim: stale_reads of browser }
