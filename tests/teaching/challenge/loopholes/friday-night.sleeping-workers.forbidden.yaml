orrery: 1
title: Friday night
run_for: 20s
system:
  riders:
    kind: client
    arrivals: poisson rate=25/s
    keys: increasing
    operation: book
    calls:
      gateway:
        timeout: 3s
        retry:
          max_attempts: 2
          backoff: 50ms..50ms
  gateway:
    kind: service
    count: 2
    workers: 32
    calls:
      eta:
        timeout: 150ms
        fallback:
          answer: static
      trips:
        timeout: 10s
    handles:
      book:
        steps:
        - call: eta
          operation: get
        - call: trips
          operation: put
    queue:
      limit: 5
  eta:
    kind: service
    workers: 32
    calls:
      maps:
        timeout: 100ms
        retry:
          max_attempts: 2
          backoff: 5s..5s
          jitter: none
    queue:
      limit: 0
  maps:
    kind: service
    workers: 100
    service_time: uniform 40ms..60ms
  trips:
    kind: service
    count: 2
    workers: 8
    calls:
      database:
        timeout: 400ms
        balance: leader
        retry:
          max_attempts: 20
          backoff: 100ms..100ms
          jitter: none
  database:
    kind: database
    count: 3
    workers: 2
    service_time: 30ms
    failover:
      after: 1s
    commit: synchronous
