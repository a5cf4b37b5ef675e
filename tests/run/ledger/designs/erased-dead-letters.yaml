orrery: 1
title: Dead letters are erased
run_for: 10s
system:
  shop: { kind: publisher, publishes_to: bus, arrivals: constant rate=20/s }
  bus: { kind: broker, initial_delay: 100ms }
  sink: { kind: consumer, subscribes_to: bus, start_from: earliest, max_attempts: 1, dead_letters_to: letters, calls: { db: { timeout: 200ms } } }
  letters: { kind: broker }
  db: { kind: database, deduplicate: true }
faults:
  - { id: down, at: 2s, outage: db, for: 2s }
  - { at: 9s, stop: shop }
variants:
  - { id: kept }
  - { id: disk-lost, set: { faults.wipe: { at: 7s, crash: letters, disk: lose, for: 1s } } }
  - { id: expired, set: { system.letters.retention: 2s, system.letters.flush: 500ms } }
expect:
  - { invariants: all }
