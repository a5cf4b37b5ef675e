orrery: 2
title: "Decommissioning: a hidden dependency reads the legacy database"
patterns: [strangler-fig]
terms: [decommissioning, hidden dependency, reverse replication]
story: >
  Decommissioning (retiring an old system) exposes hidden dependencies, such as a report that queries a legacy
  PostgreSQL database directly. A proxy (facade) moves clients (browser) from the legacy database (shop) to a new
  service (new-shop). A reporting job (report) bypasses the proxy and still reads the legacy database. At first, a
  replicator (capture) keeps that database current by copying new writes back to it. This is reverse replication. At
  30 s the controller (migration) completes the migration, and replication stops. The legacy database still responds,
  so nothing fails. Watch the report read more and more outdated data.
result: >
  From 10 s to 25 s, {stale_reads of report during 10s..25s} of the report's reads were stale. From 50 s to 60 s,
  {stale_reads of report during 50s..60s} were.
run_for: 60s
network: { preset: lan }

system:
  browser:
    kind: client
    count: 2
    arrivals: poisson rate=100/s
    keys: uniform items=400
    mix: { get: 50%, put: 40%, add: 10% }
    calls: { facade: { timeout: 1s } }
  report: { kind: client, arrivals: poisson rate=50/s, keys: uniform items=400, mix: { get: 100% }, calls: { shop: { timeout: 1s } } }
  facade: { kind: facade, captures: capture, calls: { shop: { timeout: 500ms }, new-shop: { timeout: 500ms } } }
  migration: { kind: migration, plan: '25%, primary', guards: { good: 2, requests: 20 } }
  capture: { kind: change-capture, lag: 20ms, calls: { shop: { timeout: 500ms }, new-shop: { timeout: 500ms } } }
  shop: { kind: service, data: key-value, workers: 16, service_time: exponential mean=5ms }
  new-shop: { kind: service, data: key-value, workers: 16, service_time: exponential mean=3ms }

faults:
  - { id: retired, at: 30s, set-route: migration, route: new-shop, state: retired }

knobs:
  - { path: faults.retired.state, label: Route state from 30 s, values: [primary, retired] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: browser, at_least: 99.9% }
  - { metric: stale_reads, of: report, during: 10s..29s, at_most: 5% }
  - { metric: stale_reads, of: report, during: 50s..60s, at_least: 80% }
