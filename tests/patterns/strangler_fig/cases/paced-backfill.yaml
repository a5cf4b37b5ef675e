orrery: 1
title: A paced backfill waits for every standby, and for a known lag
run_for: 12s
system:
  user: { kind: client, arrivals: poisson rate=10/s, keys: uniform items=20, mix: { put: 100% }, calls: { facade: { timeout: 2s } } }
  facade: { kind: facade, captures: capture, calls: &systems { old: { timeout: 1s }, new: { timeout: 1s, balance: leader } } }
  capture: { kind: change-capture, backfill: { max_lag: 200ms, batch: 60kB }, calls: *systems }
  migration: { kind: migration, plan: primary }
  old: { kind: database, data_size: 4MB }
  new: { kind: database, count: 3, replay: { time: 200us } }
variants:
  - { id: adaptive }
  - { id: threshold, set: { system.capture.backfill.throttle: threshold } }
  - { id: standby-down, set: { faults: [{ during: 1s..5s, crash: new-3 }] } }
  - { id: lag-unknown, set: { faults: [{ during: 1s..5s, partition: capture <-> new }] } }
  - { id: source-down, set: { faults: [{ during: 1s..5s, crash: old }] } }
  - { id: switchover, set: { faults: [{ at: 1s, switchover: primary of new }] } }
  - { id: small-disk, set: { system.capture.backfill.max_lag: none, system.new.log: { keep: 100kB, disk: 1MB }, faults: [{ during: 10ms..5s, pause: new-3 }] } }
expect:
  - { invariants: all }
  - { event: route_switched, of: migration, is: 1 }
  - { metric: replication_lag, stat: max, of: new, at_most: 220ms, variant: adaptive }
  - { metric: replication_lag, stat: max, of: new, at_least: 1s, variant: threshold }
  - { event: batch_backfilled, of: capture, during: 1500ms..5s, is: 0, variant: standby-down }
  - { event: batch_backfilled, of: capture, during: 1500ms..5s, is: 0, variant: lag-unknown }
  - { event: batch_backfilled, of: capture, during: 1500ms..5s, is: 0, variant: source-down }
  - { event: backfill_throttled, of: capture, is: 3, variant: standby-down }
  - { event: backfill_throttled, of: capture, is: 3, variant: lag-unknown }
  - { event: log_disk_changed, of: new, at_least: 2, variant: small-disk }
accept: [failed requests at user]
