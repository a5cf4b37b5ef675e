orrery: 1
title: Change capture does not take a fallback for the store's response
run_for: 8s
system:
  user:
    kind: client
    arrivals: poisson rate=40/s
    keys: uniform items=20
    mix: { get: 50%, put: 25%, add: 25% }
    calls: { facade: { timeout: 1s } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 400ms }, api: { timeout: 400ms } } }
  capture: { kind: change-capture, calls: { old: { timeout: 400ms }, api: { timeout: 400ms } } }
  migration: { kind: migration, plan: '50%, primary', interval: 200ms, guards: { good: 2, requests: 5 } }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  api: { kind: service, workers: 32, service_time: 1ms, calls: { new: { timeout: 100ms, fallback: { answer: cached } } } }
  new: { kind: service, data: key-value, workers: 8, service_time: 1ms }
faults:
  - { at: 100ms, set-route: migration, route: api, state: legacy }
  - { at: 2s, kill: new, for: 1s }
  - { at: 3100ms, release-route: migration, route: api }
expect:
  - { invariants: all }
  - { event: route_switched, of: migration, is: 1 }
  - { event: change_forced, of: capture, is: 0 }
