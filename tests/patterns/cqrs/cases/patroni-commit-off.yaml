orrery: 1
title: With synchronous_commit off, PostgreSQL loses its last writes even if only the process dies
run_for: 12s
system:
  user: { kind: client, arrivals: constant rate=100/s, keys: increasing, mix: { put: 100% }, calls: { db: { timeout: 1s, balance: leader } } }
  db: { kind: database, count: 2, like: patroni, synchronous_commit: off }
faults:
  - { id: fault, at: 5s, kill: db, for: 1s }
variants:
  - { id: kill }
  - { id: slow-writer, set: { system.db.wal_writer_delay: 3000 } }
  - { id: stop, set: { faults.fault: { at: 5s, stop: db, for: 1s } } }
  - { id: flushed, set: { system.db.synchronous_commit: on } }
expect:
  - { metric: data_lost, at_least: 1, at_most: 21, variant: kill }
  - { metric: data_lost, at_least: 150, at_most: 301, variant: slow-writer }
  - { metric: data_lost, is: 0, variant: stop }
  - { metric: data_lost, is: 0, variant: flushed }
accept: [failed requests, leader outages]
