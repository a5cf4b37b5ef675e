orrery: 1
title: A guard knows which nodes a recent fault has hit
run_for: 3s
system:
  user:
    kind: client
    arrivals: constant rate=5/s
    calls: { facade: { timeout: 100ms, breaker: { window: { calls: 2 } } } }
  facade: { kind: facade, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  old: { kind: service }
  new: { kind: service }
  migration: { kind: migration, interval: 500ms, guards: { metrics: false_trips of user < 1, on_breach: wait } }
faults:
  - { during: 1200ms..2s, pause: facade }
expect:
  - { metric: trips, of: user, is: 1 }
  - { metric: false_trips, of: user, is: 0 }
  - { event: guard_changed, of: migration, is: 0 }
accept: [failed requests at user]
