orrery: 1
title: Patroni waits for the standby that it has named, and promotes no other
run_for: 40s
system:
  app:
    kind: client
    arrivals: closed think=100ms
    mix: { put: 100% }
    calls: { db: { balance: leader, timeout: 300ms, retry: { max_attempts: 1000, backoff: 50ms..50ms } } }
  db: { kind: database, count: 3, like: patroni, ttl: 8, loop_wait: 2, retry_timeout: 2, synchronous_mode: true, deduplicate: true }
variants:
  - { id: named-crashes, set: { faults: [{ at: 5s, crash: db-2 }] } }
  - { id: named-killed, set: { faults: [{ at: 5s, kill: db-2 }] } }
  - { id: named-stopped, set: { faults: [{ at: 5s, stop: db-2 }] } }
  - { id: other-crashes, set: { faults: [{ at: 5s, crash: db-3 }] } }
  - { id: only-other-left, set: { faults: [{ at: 5s, kill: db-1 and db-2 }] } }
  - { id: promoted-by-admin, set: { faults: [{ at: 5s, kill: db-1 and db-2 }, { at: 20s, promote: db-3 }] } }
  - { id: replacement-promoted, set: { faults: [{ at: 5s, kill: db-2 }, { at: 12s, kill: db-1 }] } }
  - { id: alone, set: { faults: [{ at: 5s, kill: db-2 and db-3, for: 20s }] } }
  - { id: alone-strict, set: { system.db.synchronous_mode_strict: true, faults: [{ at: 5s, kill: db-2 and db-3, for: 20s }] } }
  - { id: alone-then-lost, set: { faults: [{ at: 5s, kill: db-2 and db-3, for: 10s }, { at: 12s, kill: db-1 }] } }
expect:
  - { metric: commits_lost, of: db, is: 0 }
  - { metric: latency, stat: max, of: app, at_least: 6.5s, at_most: 9.5s, variant: named-crashes }
  - { metric: latency, stat: max, of: app, at_most: 2.5s, variant: named-killed }
  - { event: standby_named, of: db-1, during: 5s..7.1s, is: 1, variant: named-killed }
  - { metric: latency, stat: max, of: app, during: 2s..40s, at_most: 50ms, variant: named-stopped }
  - { metric: latency, stat: max, of: app, during: 2s..40s, at_most: 50ms, variant: other-crashes }
  - { metric: standby_promotions, of: db, is: 0, variant: only-other-left }
  - { metric: operations, of: app, during: 30s..40s, at_least: 80, variant: promoted-by-admin }
  - { metric: operations, of: app, during: 30s..40s, at_least: 80, variant: replacement-promoted }
  - { metric: latency, stat: max, of: app, at_most: 2.5s, variant: alone }
  - { metric: latency, stat: max, of: app, at_least: 19s, variant: alone-strict }
  - { metric: standby_promotions, of: db, is: 0, variant: alone-then-lost }
accept: [leader outages at db]
