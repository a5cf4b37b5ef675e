orrery: 1
title: A crash cuts the switch to a rebuilt view, and the view is rebuilt again
run_for: 6s
system:
  user: { kind: client, arrivals: constant rate=40/s, mix: { add: 100% }, calls: { stock: { timeout: 400ms } } }
  stock: { kind: service, data: key-value, feed: { outbox: true } }
  view: { kind: read-model, count: 8, subscribes_to: stock, disk: { sync: 100ms } }
faults:
  - { at: 500ms, stop: user }
  - { at: 1s, rebuild: view }
  - { at: 1170ms, crash: view, for: 10ms }
  - { at: 2s, rebuild: view }
expect:
  - { invariants: no-lost-writes }
  - { event: rebuild_ended, of: each view, during: 1s..1170ms, at_least: 1 }
  - { event: projected_anew, of: each view, during: 2s..3s, at_least: 19 }
