# The new store has forgotten the user's operation and rejects its replay. The capture must notice that behind a
# fallback, and before a long series of retries has ended.
orrery: 1
title: A change capture with call policies keeps up
run_for: 14s
system:
  user: { kind: client, arrivals: poisson rate=20/s, keys: uniform items=40, mix: { get: 50%, put: 50% }, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  migration: { kind: migration, facades: facade, plan: 50%, guards: { requests: 5 } }
  capture: { kind: change-capture, lag: 200ms, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  old: { kind: service, data: key-value, workers: 8, deduplicate: true }
  new: { kind: service, data: key-value, workers: 8, deduplicate: true }
variants:
  - { id: fallback, title: Fallback, set: { system.capture.calls.new.fallback: {} } }
  - { id: retries, title: Many retries, set: { system.capture.calls.new.retry: { max_attempts: 50 } } }
expect:
  - { invariants: both-sides-agree }
