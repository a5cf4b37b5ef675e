orrery: 2
title: "Backfill: a copy at full speed leaves the standbys behind"
patterns: [strangler-fig]
terms: [backfill, replication lag, cutover]
story: >
  A backfill is a flood of writes, and each standby must replay all of them. That is why MySQL's migration tool gh-ost
  watches the replication lag. A proxy (facade) routes requests from clients (browser) to a legacy database (shop). A
  replicator (capture) copies its 200 MB into a new database (orders), whose standbys also serve reads. Then the
  controller (migration) moves the users. At full speed, the cutover comes while the standbys are still replaying the
  copy, so users read old data. A backfill that is paced by the lag takes longer, but the standbys keep up.
result: >
  At full speed, the backfill left the standbys {full-speed: max replication_lag of orders} behind, and
  {full-speed: stale_reads of browser} of reads were stale. With pacing, the lag stayed within
  {paced: max replication_lag of orders}, and {paced: stale_reads of browser} were stale.
run_for: 25s
network: { preset: lan }

system:
  browser:
    kind: client
    arrivals: poisson rate=50/s
    keys: uniform items=100
    mix: { get: 80%, put: 20% }
    calls: { facade: { timeout: 2s } }
  facade: { kind: facade, captures: capture, calls: { shop: { timeout: 1s }, orders: { timeout: 1s } } }
  migration: { kind: migration, plan: primary }
  capture: { kind: change-capture, calls: { shop: { timeout: 1s }, orders: { timeout: 1s, balance: leader } } }
  shop: { kind: database, data_size: 200MB }
  orders: { kind: database, count: 3, reads: any }

variants:
  - { id: full-speed, title: At full speed, set: {} }
  - { id: paced, title: Paced by the lag, set: { system.capture.backfill.max_lag: 500ms } }

expect:
  - { invariants: all }
  - { event: route_switched, of: migration, is: 1 }
  - { metric: replication_lag, stat: max, of: orders, at_least: 8s, variant: full-speed }
  - { metric: stale_reads, of: browser, at_least: 5%, variant: full-speed }
  - { metric: replication_lag, stat: max, of: orders, at_most: 650ms, variant: paced }
  - { metric: stale_reads, of: browser, at_most: 1%, variant: paced }

show: { claim: stale_reads of browser }
