orrery: 1
title: Data moves into Raft and back
run_for: 7s
system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=25/s
    keys: uniform items=40
    mix: { get: 50%, put: 25%, add: 25% }
    calls: { facade: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } }
  facade:
    kind: facade
    count: 2
    captures: capture
    calls: { old: { timeout: 400ms }, store: { timeout: 200ms, deadline: 1s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } }
  capture:
    kind: change-capture
    calls: { old: { timeout: 400ms }, store: { timeout: 200ms, deadline: 1s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } }
  migration:
    kind: migration
    interval: 500ms
    plan: 50%, primary
    guards: { good: 2, requests: 5, errors: 20% }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms, deduplicate: true }
  store: { kind: raft, count: 3, deduplicate: true }
faults:
  - { at: 5s, set-route: migration, route: store, state: legacy }
expect:
  - { invariants: all }
  - { event: route_switched, of: migration, is: 1 }
  - { metric: rollbacks, of: migration, is: 1 }
  - { metric: success_rate, of: user, at_least: 99% }
