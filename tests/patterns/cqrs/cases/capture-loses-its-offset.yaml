orrery: 1
title: A relay restarts without its saved position
run_for: 8s
system:
  user: { kind: client, arrivals: constant rate=20/s, keys: uniform items=10, mix: { put: 100% }, calls: { db: { timeout: 1s, balance: leader } } }
  db: { kind: service, data: key-value }
  capture: { kind: relay, subscribes_to: db, publishes_to: news, reads: capture, commit_every: 500ms, confirm_every: 500ms }
  news: { kind: broker }
faults:
  - { during: 3s..5s, crash: capture, disk: lose }
variants:
  - { id: slot, set: {} }
  - { id: latest, set: { system.capture.on_missing_offset: latest } }
  - { id: snapshot, set: { system.capture.on_missing_offset: snapshot } }
  - { id: database, set: { system.db.kind: database } }
expect:
  - { invariants: all, variant: slot }
  - { invariants: no-lost-writes, is: violated, variant: latest }
  - { invariants: all, variant: snapshot }
  - { invariants: all, variant: database }
  - { metric: changes_relayed, of: capture, during: 5s..8s, at_least: 55 }
  - { metric: changes_relayed, of: capture, during: 5s..8s, at_most: 65, variant: latest }
  - { metric: changes_relayed, of: capture, during: 5s..8s, at_least: 95, variant: slot }
  - { metric: changes_relayed, of: capture, during: 5s..8s, at_most: 130, variant: slot }
  - { metric: changes_relayed, of: capture, during: 5s..8s, at_most: 130, variant: database }
  - { metric: changes_relayed, of: capture, during: 5s..8s, at_least: 155, variant: snapshot }
