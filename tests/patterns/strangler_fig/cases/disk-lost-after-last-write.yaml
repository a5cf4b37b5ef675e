orrery: 1
title: The new store loses its disk after the last write
run_for: 16s
system:
  user:
    kind: client
    arrivals: ramp from=80/s to=0.000001/s over=4s
    keys: uniform items=20
    mix: { put: 100% }
    calls: { facade: { timeout: 1s } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  capture: { kind: change-capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  migration: { kind: migration, plan: primary, interval: 200ms, guards: { good: 2, requests: 5 } }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  new: { kind: service, data: key-value, workers: 8, service_time: 1ms }
faults:
  - { at: 5s, crash: new, disk: lose, for: 10ms }
expect:
  - { invariants: both-sides-agree, is: violated }
