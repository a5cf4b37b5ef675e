orrery: 1
title: Data moves between two systems that each have a facade, one of which mirrors requests
run_for: 4s
system:
  user:
    kind: client
    arrivals: poisson rate=40/s
    keys: uniform items=20
    mix: { get: 50%, put: 25%, add: 25% }
    calls: { outer: { timeout: 1s } }
  outer: { kind: facade, captures: capture, calls: { left: { timeout: 400ms }, right: { timeout: 400ms } } }
  capture: { kind: change-capture, calls: { left: { timeout: 400ms }, right: { timeout: 400ms } } }
  migration: { kind: migration, facades: outer, plan: '50%, primary', interval: 200ms, guards: { good: 2, requests: 5 } }
  left: { kind: facade, calls: { left-proxy: { timeout: 300ms }, old: { timeout: 300ms } } }
  left-migration: { kind: migration, facades: left, plan: 'shadow, primary', interval: 200ms, guards: { good: 2, requests: 5 } }
  left-proxy: { kind: ambassador, calls: { old: { timeout: 200ms } } }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  right: { kind: facade, calls: { right-proxy: { timeout: 300ms }, new: { timeout: 300ms } } }
  right-migration: { kind: migration, facades: right, plan: primary, interval: 200ms, guards: { good: 2, requests: 5 } }
  right-proxy: { kind: ambassador, calls: { new: { timeout: 200ms } } }
  new: { kind: service, data: key-value, workers: 8, service_time: 1ms }
expect:
  - { invariants: all }
  - { event: route_switched, of: migration, is: 1 }
  - { event: route_switched, of: right-migration, is: 1 }
  - { metric: shadow_requests, of: left, at_least: 1 }
