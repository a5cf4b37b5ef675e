orrery: 1
title: "The migration controller forgets a cutover that no facade has heard of"
story: >
  The stores are drained for a rollback, but a crash erases that decision. The users never leave the new service, so
  their later writes there are right.
run_for: 7s
system:
  user:
    kind: client
    arrivals: constant rate=20/s
    keys: uniform items=5
    mix: { put: 100% }
    calls: { facade: { timeout: 300ms } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  migration: { kind: migration, plan: shadow }
  capture: { kind: change-capture, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  old: { kind: service, data: key-value, workers: 16 }
  new: { kind: service, data: key-value, workers: 16 }
faults:
  - { at: 1.1s, set-route: migration-1, route: new, state: retired }
  - { during: 1.8s..4s, pause: user }
  - { during: 1.9s..3s, partition: migration -> facade }
  - { at: 2s, set-route: migration-1, route: new, state: legacy }
  - { at: 2.9s, crash: facade and migration, for: 200ms }
  - { at: 3.5s, set-route: migration-1, route: new, state: primary }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 5s..7s, at_least: 100% }
