orrery: 1
title: A cutover pauses requests in vain, unless it waits for the copy to catch up
run_for: 14s
system:
  user: { kind: client, arrivals: constant rate=20/s, keys: uniform items=20, mix: { put: 100% }, calls: { facade: { timeout: 500ms } } }
  facade: { kind: facade, captures: capture, calls: &systems { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  capture: { kind: change-capture, calls: *systems }
  migration: { kind: migration, interval: 500ms, plan: primary, cutover_max_backlog: 5 }
  old: { kind: service, data: key-value }
  new: { kind: service, data: key-value }
faults:
  - { id: hold, at: 100ms, set-route: migration, route: new, state: legacy }
  - { id: lag, during: 1s..6s, partition: capture <-> new }
  - { id: go, at: 3200ms, release-route: migration, route: new }
variants:
  - { id: at-once, set: { system.migration.cutover_max_backlog: none } }
  - { id: waits }
  - { id: by-command, set: { faults.go: { at: 3200ms, set-route: migration, route: new, state: primary } } }
  - { id: capture-down, set: { faults.lag: { during: 1s..6s, stop: capture }, system.capture.checkpoint_on_stop: false } }
expect:
  - { invariants: all }
  - { event: route_switched, of: migration, during: 6s..14s, is: 1 }
  - { metric: success_rate, of: user, at_most: 95%, variant: at-once }
  - { metric: success_rate, of: user, is: 100%, variant: waits }
  - { metric: success_rate, of: user, is: 100%, variant: by-command }
  - { metric: success_rate, of: user, is: 100%, variant: capture-down }
  - { event: cutover_waits, of: migration, is: 1, variant: waits }
  - { event: cutover_waits, of: migration, is: 1, variant: by-command }
  - { event: cutover_waits, of: migration, is: 1, variant: capture-down }
