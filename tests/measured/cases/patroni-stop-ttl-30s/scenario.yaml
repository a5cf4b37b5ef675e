orrery: 1
title: "PostgreSQL under Patroni: the primary gets SIGTERM"
run_for: 90s
system:
  db:
    kind: database
    count: 3
    like: patroni
    fsync: off
    failover: { shutdown_time: lognormal median=2s sigma=0.2 }  # two overloaded cores
  writer:
    kind: client
    arrivals: closed think=100ms
    keys: uniform items=1
    mix: { put: 100% }
    calls:
      db: { balance: leader, timeout: 2000ms, retry: { max_attempts: 1000, backoff: 100ms..100ms, jitter: none } }
faults:
  - { at: 10s..20s, stop: primary of db }
