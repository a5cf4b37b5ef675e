orrery: 1
title: Data moves between stores behind proxies, with an ambassador in front
run_for: 7s
system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=25/s
    keys: uniform items=40
    mix: { get: 50%, put: 25%, add: 25% }
    calls: { edge: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } }
  edge: { kind: ambassador, health_check: { interval: 200ms, timeout: 100ms }, calls: { facade: { timeout: 450ms } } }
  facade:
    kind: facade
    count: 2
    captures: capture
    calls: { proxy: { timeout: 400ms }, new: { timeout: 400ms } }
  capture:
    kind: change-capture
    calls: { proxy: { timeout: 400ms }, new: { timeout: 400ms } }
  migration:
    kind: migration
    interval: 500ms
    plan: 50%, primary
    guards: { good: 2, requests: 5, errors: 20% }
  proxy: { kind: ambassador, calls: { old: { timeout: 300ms } } }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms, deduplicate: true }
  new: { kind: service, workers: 8, service_time: 1ms, calls: { database: { timeout: 300ms } } }
  database: { kind: service, data: key-value, workers: 8, service_time: 1ms, deduplicate: true }
faults:
  - { at: 5s, set-route: migration, route: new, state: legacy }
expect:
  - { invariants: all }
  - { event: route_switched, of: migration, is: 1 }
  - { metric: rollbacks, of: migration, is: 1 }
  - { metric: success_rate, of: user, at_least: 99% }
