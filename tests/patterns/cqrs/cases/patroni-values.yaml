orrery: 1
title: Patroni 3.0 takes any timers, and a megabyte of wal_keep_size is 1024 kB
run_for: 10s
system:
  app:
    kind: client
    arrivals: closed think=100ms
    mix: { put: 100% }
    calls: { db: { balance: leader, timeout: 300ms, retry: { max_attempts: 1000, backoff: 50ms..50ms } } }
  db: { kind: database, count: 2, like: patroni, ttl: 20, wal_keep_size: 32MB, log: { record_size: 1MiB } }
expect:
  - { metric: retained_log, stat: max, of: db, is: 32MiB }
