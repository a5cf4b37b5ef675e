orrery: 1
title: Twice strangler
run_for: 12s
system:
  user-a: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { facade-a: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  facade-a: { kind: facade, captures: capture-a, calls: { old-a: { timeout: 400ms }, new-a: { timeout: 400ms } } }
  migration-a: { kind: migration, facades: facade-a, plan: '50%, primary', guards: { good: 2, requests: 10, comparisons: 20 } }
  capture-a: { kind: change-capture, calls: { old-a: { timeout: 400ms }, new-a: { timeout: 400ms } } }
  old-a: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  new-a: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  user-b: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 50%, put: 25%, add: 25% }, calls: { facade-b: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  facade-b: { kind: facade, captures: capture-b, calls: { old-b: { timeout: 400ms }, new-b: { timeout: 400ms } } }
  migration-b: { kind: migration, facades: facade-b, plan: '50%, primary', guards: { good: 2, requests: 10, comparisons: 20 } }
  capture-b: { kind: change-capture, calls: { old-b: { timeout: 400ms }, new-b: { timeout: 400ms } } }
  old-b: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  new-b: { kind: service, data: key-value, workers: 8, service_time: 1ms }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user-a, during: 1s..12s, at_least: 99% }
  - { metric: new_share, of: facade-a, at_least: 10% }
  - { metric: success_rate, of: user-b, during: 1s..12s, at_least: 99% }
  - { metric: new_share, of: facade-b, at_least: 10% }
