orrery: 1
title: "The migration controller restarts during a cutover while the facade is down"
run_for: 12s
system:
  user: { kind: client, arrivals: constant rate=30/s, keys: uniform items=20, mix: { put: 100% }, calls: { facade: { timeout: 2s } } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  migration: { kind: migration, plan: "50%, primary", guards: { good: 2, requests: 10 } }
  capture: { kind: change-capture, lag: 600ms, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  old: { kind: service, data: key-value }
  new: { kind: service, data: key-value }
faults:
  - { at: 1100ms, kill: facade, for: 2s }
  - { at: 1100ms, kill: migration, for: 50ms }
expect:
  - { invariants: all }
  - { event: route_switched, of: migration, at_least: 1 }
accept: [failed requests at user]
