# The capture holds a route's changes until the backfill ends, after 25 s. Until then the two stores may differ.
orrery: 1
title: The stores are not compared during a slow backfill
run_for: 14s
system:
  user: { kind: client, arrivals: poisson rate=5/s, keys: uniform items=200, mix: { put: 100% }, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  capture:
    kind: change-capture
    backfill: { batch: 4KiB, pause: 1s }
    calls: { old: { timeout: 300ms }, new: { timeout: 300ms } }
  old: { kind: service, data: key-value, data_size: 100KiB }
  new: { kind: service, data: key-value }
variants:
  - { id: during, title: During the backfill }
  - { id: after, title: After the backfill, set: { run_for: 40s } }
expect:
  - { invariants: all, variant: during }
  - { invariants: both-sides-agree, variant: after }
