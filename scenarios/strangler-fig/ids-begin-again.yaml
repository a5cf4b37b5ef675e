orrery: 2
title: "Id collisions: the sequence restarts at 1 after cutover"
patterns: [strangler-fig]
terms: [id collision, cutover, logical replication]
story: >
  PostgreSQL logical replication copies rows but not sequences, the counters that generate ids. This causes id
  collisions after the cutover, the switch to the new store. A client (buyer) creates orders through a proxy (facade),
  and a replicator (capture) copies them from the old store (shop) to the new one (orders). A controller (migration)
  performs the cutover at 30 s. The new store generates ids from 1, so inserts fail until it reaches an unused id.
  Starting its sequence above the copied ids avoids this. In a third variant the proxy writes to both stores, and each
  generates its own ids. No request fails, but a comparison job (auditor) finds different orders under the same id.
result: >
  When the sequence restarted, {forgotten: success_rate of buyer during 30s..50s} of the orders succeeded from 30 s to
  50 s. When it was set ahead, {set-ahead: success_rate of buyer during 30s..50s} succeeded. Independent sequences
  produced {both-count: drift_found of auditor during 20s..30s} mismatches from 20 s to 30 s.
run_for: 60s
network: { preset: lan }

system:
  buyer: { kind: client, arrivals: poisson rate=20/s, mix: { create: 100% }, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, calls: { shop: { timeout: 500ms }, orders: { timeout: 500ms } } }
  migration: { kind: migration, plan: legacy }
  capture: { kind: change-capture, lag: 20ms, calls: { shop: { timeout: 500ms }, orders: { timeout: 500ms } } }
  auditor: { kind: reconciler, every: 10ms, repair: nothing, calls: { shop: { timeout: 500ms }, orders: { timeout: 500ms } } }
  shop: { kind: service, data: key-value, workers: 8, service_time: exponential mean=8ms }
  orders: { kind: service, data: key-value, workers: 8, service_time: exponential mean=4ms }

faults:
  - { id: switch, at: 30s, set-route: migration, route: orders, state: primary }

variants:
  - { id: forgotten, title: Sequence restarts at 1, set: { system.capture.counter_lead: 0 } }
  - { id: set-ahead, title: Sequence set ahead, set: {} }
  - id: both-count
    title: Independent sequences
    set: { system.facade.dual_writes: in-background, system.migration.plan: shadow, system.capture.lag: 1h }

expect:
  - { invariants: all }
  - { metric: success_rate, of: buyer, during: 0s..30s, at_least: 99.9% }
  - { metric: success_rate, of: buyer, during: 31s..45s, at_most: 5%, variant: forgotten }
  - { metric: success_rate, of: buyer, at_least: 99.5%, variant: set-ahead }
  - { metric: drift_found, of: auditor, is: 0, variant: set-ahead }
  - { metric: success_rate, of: buyer, at_least: 99.5%, variant: both-count }
  - { metric: drift_found, of: auditor, during: 20s..30s, at_least: 100, variant: both-count }
