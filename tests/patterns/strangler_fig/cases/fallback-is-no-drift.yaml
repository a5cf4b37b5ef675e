orrery: 1
title: A reconciler does not take a fallback for the store's response
run_for: 3s
system:
  user:
    kind: client
    arrivals: poisson rate=40/s
    keys: uniform items=20
    mix: { get: 50%, put: 25%, add: 25% }
    calls: { facade: { timeout: 1s } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  capture: { kind: change-capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  reconciler:
    kind: reconciler
    entities: 20
    every: 20ms
    recheck_after: 300ms
    calls: { old: { timeout: 100ms }, new: { timeout: 100ms, fallback: { answer: static } } }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  new: { kind: service, data: key-value, workers: 8, service_time: 1ms }
faults:
  - { at: 1s, partition: reconciler <-> new }
expect:
  - { metric: drift_found, of: reconciler, during: 1500ms..3s, is: 0 }
