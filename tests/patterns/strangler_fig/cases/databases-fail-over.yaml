orrery: 1
title: A migration between two databases survives the loss of a replication slot
run_for: 9s
system:
  user: { kind: client, arrivals: poisson rate=40/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% },
          calls: { facade: { timeout: 3s } } }
  facade:
    kind: facade
    captures: capture
    calls: &systems
      old: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 15, backoff: 20ms..200ms } }
      new: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 15, backoff: 20ms..200ms } }
  capture: { kind: change-capture, calls: *systems }
  migration: { kind: migration, interval: 500ms, plan: '50%, primary', guards: { good: 8, requests: 3, errors: 50% } }
  old: { kind: database, count: 3, commit: synchronous, failover: { after: 500ms }, deduplicate: true }
  new: { kind: database, count: 3, commit: synchronous, failover: { after: 500ms }, deduplicate: true }
faults:
  - { at: 1500ms, crash: primary of old, for: 2s }
  - { at: 3s, switchover: primary of new }
expect:
  - { invariants: all }
  - { event: position_reset, of: capture, at_least: 1 }
  - { event: route_switched, of: migration, is: 1 }
