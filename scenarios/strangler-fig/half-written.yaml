orrery: 2
title: "Dual writes: a partial failure causes data drift"
patterns: [strangler-fig]
terms: [dual write, data drift, change data capture, reconciliation]
story: >
  A dual write updates two databases separately, so one update can fail alone. Clients (browser) call a proxy
  (facade), configured by a controller (migration). The proxy writes to the old database (shop) and then to the new
  one (orders). From 10 s to 15 s, the new database fails a third of its requests. Those writes are not retried, so a
  comparison job (reconciler) finds rows that differ: data drift. The second variant uses change data capture instead,
  as with Debezium: a connector (capture) reads the old database's log and retries each change until it is copied. The
  third keeps dual writes and adds reconciliation, in which the comparison job repairs the differences.
result: >
  From 25 s to 40 s, repeated scans reported {twice: drift_found of reconciler during 25s..40s}
  mismatches with dual writes and {captured: drift_found of reconciler during 25s..40s} with change data capture.
run_for: 40s
network: { preset: lan }

system:
  browser:
    kind: client
    count: 2
    arrivals: poisson rate=50/s
    keys: uniform items=1000
    mix: { get: 50%, put: 50% }
    calls: { facade: { timeout: 1s } }
  facade: { kind: facade, dual_writes: waited-for, calls: { shop: { timeout: 500ms }, orders: { timeout: 500ms } } }
  migration: { kind: migration, plan: shadow, interval: 10ms }
  capture: { kind: change-capture, lag: 20ms, calls: { shop: { timeout: 500ms }, orders: { timeout: 500ms } } }
  reconciler: { kind: reconciler, entities: 1000, repair: nothing, calls: { shop: { timeout: 500ms }, orders: { timeout: 500ms } } }
  shop: { kind: service, data: key-value, workers: 16, service_time: exponential mean=5ms }
  orders: { kind: service, data: key-value, workers: 16, service_time: exponential mean=3ms }

faults:
  - { id: fails, during: 10s..15s, outage: orders, rate: 33% }

variants:
  - { id: twice, title: Dual writes, set: { system.capture.lag: 1h } }
  - { id: captured, title: Change data capture, set: { system.facade.dual_writes: none } }
  - { id: mended, title: Dual writes with repair, set: { system.capture.lag: 1h, system.reconciler.repair: newer } }

knobs:
  - { path: faults.fails.rate, label: Failure rate, range: 0%..100% }

expect:
  - { invariants: all }
  - { metric: half_written, of: facade, at_least: 10, variant: twice }
  - { metric: drift_found, of: reconciler, during: 25s..40s, at_least: 5, variant: twice }
  - { state: drifted, of: reconciler, during: 39s..40s, is: 0, variant: captured }
  - { state: drifted, of: reconciler, during: 39s..40s, is: 0, variant: mended }
