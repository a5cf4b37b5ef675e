orrery: 1
title: A facade with change capture is the new system of another facade
run_for: 4s
system:
  user:
    kind: client
    arrivals: poisson rate=40/s
    keys: uniform items=20
    mix: { get: 50%, put: 25%, add: 25% }
    calls: { outer: { timeout: 1s } }
  outer: { kind: facade, calls: { proxy: { timeout: 600ms }, inner: { timeout: 600ms } } }
  outer-migration: { kind: migration, facades: outer, plan: '50%, primary', interval: 200ms, guards: { good: 2, requests: 5 } }
  proxy: { kind: ambassador, calls: { inner: { timeout: 500ms } } }
  inner: { kind: facade, captures: capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  capture: { kind: change-capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  migration: { kind: migration, facades: inner, plan: '20%, 60%, primary', interval: 200ms, guards: { good: 2, requests: 5 } }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  new: { kind: service, data: key-value, workers: 8, service_time: 1ms }
expect:
  - { invariants: all }
  - { event: route_switched, of: outer-migration, is: 1 }
  - { event: route_switched, of: migration, is: 1 }
