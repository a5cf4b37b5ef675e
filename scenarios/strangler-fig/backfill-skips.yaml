orrery: 2
title: "Backfill: insert-if-absent skips the stale rows"
patterns: [strangler-fig]
terms: [backfill, dual write, data drift]
story: >
  A backfill copies existing rows to a new database. Clients (clerk) call a proxy (facade), configured by a controller
  (migration). The proxy makes dual writes: first to the old database (crm), then to the new one (customers). From 10
  s to 15 s, a third of the writes to the new database fail, so the two diverge (data drift). A job (backfill)
  compares them continuously and rechecks each mismatch after a delay. If the job only inserts missing rows, like
  PostgreSQL's ON CONFLICT DO NOTHING, outdated rows stay wrong. If it copies the newer version of each row, they are
  repaired. A third variant omits the recheck, so writes still in progress cause false alarms.
result: >
  From 30 s to 40 s, the scans reported {inserts: drift_found of backfill during 30s..40s} mismatches with
  insert-if-absent and {newer-wins: drift_found of backfill during 30s..40s} when the newer version won. Without a
  recheck they reported {one-look: drift_found of backfill during 0s..10s} in the first 10 s.
run_for: 40s
network: { preset: lan }

system:
  clerk:
    kind: client
    count: 4
    arrivals: poisson rate=25/s
    keys: uniform items=1000
    mix: { get: 50%, put: 50% }
    calls: { facade: { timeout: 1s } }
  facade: { kind: facade, dual_writes: waited-for, calls: { crm: { timeout: 500ms }, customers: { timeout: 500ms } } }
  migration: { kind: migration, plan: shadow, interval: 10ms }
  backfill: { kind: reconciler, entities: 1000, every: 2ms, calls: { crm: { timeout: 500ms }, customers: { timeout: 500ms } } }
  crm: { kind: service, data: key-value, workers: 16, service_time: exponential mean=5ms }
  customers: { kind: service, data: key-value, workers: 64, service_time: exponential mean=40ms }

faults:
  - { id: fails, during: 10s..15s, outage: customers, rate: 33% }

variants:
  - { id: inserts, title: Insert if absent, set: { system.backfill.repair: absent } }
  - { id: newer-wins, title: Newer version wins, set: {} }
  - { id: one-look, title: "No recheck, no repair", set: { system.backfill.recheck_after: 0ns, system.backfill.repair: nothing } }

knobs:
  - { path: system.clerk.arrivals, label: Request rate per client, values: [poisson rate=5/s, poisson rate=25/s, poisson rate=100/s] }
  - { path: system.customers.service_time, label: Duration of the second write, values: [exponential mean=2ms, exponential mean=10ms, exponential mean=40ms] }

expect:
  - { invariants: all }
  - { metric: drift_found, of: backfill, during: 30s..40s, at_least: 5, variant: inserts }
  - { metric: drift_found, of: backfill, during: 30s..40s, at_most: 8, variant: newer-wins }
  - { metric: drift_found, of: backfill, during: 0s..10s, at_most: 8, variant: newer-wins }
  - { metric: drift_found, of: backfill, during: 0s..10s, at_least: 1, variant: one-look }
  - { metric: data_differing, of: customers, at_least: 1, variant: inserts }
  - { metric: data_differing, of: customers, at_least: 1, variant: one-look }
