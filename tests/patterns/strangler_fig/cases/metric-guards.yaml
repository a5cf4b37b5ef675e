orrery: 1
title: A rollout waits for a lagging standby, or is rolled back
run_for: 7s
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
  migration:
    kind: migration
    interval: 500ms
    plan: 50%, primary
    guards: { good: 4, requests: 3, metrics: 'max replication_lag of new <= 200ms, success_rate of user > 90%' }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms, deduplicate: true }
  new: { kind: database, count: 3, deduplicate: true }
faults:
  - { during: 1200ms..4s, pause: new-3 }
variants:
  - { id: fail, set: {} }
  - { id: wait, set: { system.migration.guards.on_breach: wait } }
expect:
  - { invariants: all }
  - { metric: rollbacks, of: migration, is: 1, variant: fail }
  - { metric: rollbacks, of: migration, is: 0, variant: wait }
  - { event: route_switched, of: migration, during: 0s..5s, is: 0 }
  - { event: route_switched, of: migration, is: 1, variant: wait }
