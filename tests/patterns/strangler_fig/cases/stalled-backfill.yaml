orrery: 1
title: A backfill that waits for a delayed standby never ends
run_for: 14s
system:
  user: { kind: client, arrivals: poisson rate=10/s, keys: uniform items=20, mix: { put: 100% }, calls: { facade: { timeout: 2s } } }
  facade: { kind: facade, captures: capture, calls: &systems { old: { timeout: 1s }, new: { timeout: 1s, balance: leader } } }
  capture: { kind: change-capture, backfill: { max_lag: 200ms, batch: 60kB }, calls: *systems }
  old: { kind: database, data_size: 4MB }
  new: { kind: database, count: 2, replay: { delay: 1h } }
expect:
  - both-sides-agree is violated
