orrery: 1
title: The slot of a relay that is down fills the disk, unless it has a limit
run_for: 8s
system:
  user: { kind: client, arrivals: constant rate=30/s, keys: uniform items=10, mix: { put: 100% },
          calls: { db: { timeout: 200ms, balance: leader, retry: { max_attempts: 10, backoff: 20ms..200ms } } } }
  db: { kind: database, count: 2, log: { record_size: 1KiB, keep: 40KiB, disk: 100KiB }, deduplicate: true }
  capture: { kind: relay, subscribes_to: db, publishes_to: news, reads: capture, on_lost_position: snapshot, commit_every: 200ms }
  news: { kind: broker }
faults:
  - { during: 1s..6s, crash: capture }
variants:
  - { id: unlimited, set: {} }
  - { id: limited, set: { system.db.slots.limit: 60KiB } }
expect:
  - { invariants: all }
  - { metric: retained_log, stat: max, of: db, is: 100KiB, variant: unlimited }
  - { event: log_disk_changed, of: db, is: 2, variant: unlimited }
  - { metric: retained_log, stat: max, of: db, at_most: 61KiB, variant: limited }
  - { metric: slots_invalidated, of: db, is: 1, variant: limited }
  - { metric: success_rate, of: user, is: 100%, variant: limited }
  - { metric: retained_log, stat: max, of: db, during: 7500ms..8s, at_most: 41KiB }
accept: [failed requests at user]
