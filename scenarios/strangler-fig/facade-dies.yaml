orrery: 2
title: "Single point of failure: the facade crashes"
patterns: [strangler-fig]
terms: [single point of failure, facade]
story: >
  A strangler fig migration replaces a legacy system gradually. Every request passes through a proxy such as nginx,
  called the facade. A lone facade is a single point of failure. Clients (browser) connect through one facade or two,
  depending on the variant. A controller (migration) tells each facade to send 25% of the users to a new service
  (new-shop) and the rest to the legacy system (shop). At 10 s one facade crashes for five seconds. With a single
  facade the site is down, although both systems are healthy. With two, clients retry on the other. The restarted
  facade restores its routing rules from disk.
result: >
  During the crash, {one: success_rate of browser during dies} of the requests succeeded with a single facade and
  {two: success_rate of browser during dies} with redundant facades.
run_for: 30s
network: { preset: lan }

system:
  browser:
    kind: client
    count: 4
    arrivals: poisson rate=50/s
    keys: uniform items=2000
    calls: { facade: { timeout: 200ms, deadline: 1s, retry: { max_attempts: 4, backoff: 10ms..100ms } } }
  facade: { kind: facade, count: 2, calls: { shop: { timeout: 500ms }, new-shop: { timeout: 500ms } } }
  migration: { kind: migration, plan: 25%, interval: 500ms }
  shop: { kind: service, workers: 16, service_time: exponential mean=5ms }
  new-shop: { kind: service, workers: 16, service_time: exponential mean=5ms }

faults:
  - { id: dies, at: 10s, crash: facade-1, for: 5s }

variants:
  - { id: one, title: Single facade, set: { system.facade.count: 1 } }
  - { id: two, title: Redundant facades, set: {} }

knobs:
  - { path: system.facade.count, label: Facades, values: [1, 2, 4] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: browser, during: 10s..14s, at_most: 5%, variant: one }
  - { metric: success_rate, of: browser, at_least: 99.9%, variant: two }
