orrery: 1
title: The new store loses its disk after the cutover, behind a cache
run_for: 5s
system:
  user:
    kind: client
    arrivals: poisson rate=40/s
    keys: uniform items=20
    mix: { get: 50%, put: 25%, add: 25% }
    calls: { facade: { timeout: 1s, cache: { ttl: 200ms } } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  capture: { kind: change-capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  migration: { kind: migration, plan: primary, interval: 200ms, guards: { good: 2, requests: 5 } }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  new: { kind: service, data: key-value, workers: 8, service_time: 1ms }
faults:
  - { at: 3s, crash: new, disk: lose, for: 10ms }
expect:
  - { invariants: no-lost-writes, is: violated }
