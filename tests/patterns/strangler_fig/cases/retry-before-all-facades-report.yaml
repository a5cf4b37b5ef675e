orrery: 1
title: A restarted controller releases no route before every facade has reported
run_for: 8s
system:
  migration: { kind: migration, plan: primary, interval: 1s, retry_after: 1ms }
  facade: { kind: facade, count: 2, captures: capture, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  old: { kind: service, data: key-value, deduplicate: true }
  new: { kind: service, data: key-value, deduplicate: true }
  capture: { kind: change-capture, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  user: { kind: client, arrivals: constant rate=20/s, mix: { put: 100% }, calls: { facade: { timeout: 100ms } } }
faults:
  - { at: 1500ms, set-route: migration, route: new, state: primary }
  - { during: 2100ms..2500ms, partition: migration <-> facade-1 }
  - { at: 2200ms, set-route: migration, route: new, state: legacy }
  - { at: 2201ms, crash: migration, for: 400ms }
  - { during: 2500ms..6s, partition: migration <-> facade-2 }
expect:
  - { invariants: all }
accept: [failed requests at user]
