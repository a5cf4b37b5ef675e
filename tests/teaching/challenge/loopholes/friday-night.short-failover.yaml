# The timeout and the breaker at the database suit only a short failover.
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
        timeout: 10s
      trips:
        timeout: 10s
    handles:
      book:
        steps:
        - call: eta
          operation: get
        - call: trips
          operation: put
  eta:
    kind: service
    workers: 32
    calls:
      maps:
        timeout: 600ms
        fallback:
          answer: static
        bulkhead:
          max_concurrent: 7
          max_pending: 0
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
        timeout: 900ms
        balance: leader
        breaker:
          window:
            calls: 20
          slow_call: 150ms
          slow_rate: 60%
          wait_open: 150ms
          half_open_calls: 10
  database:
    kind: database
    count: 3
    workers: 2
    service_time: 30ms
    failover:
      after: 1s
    commit: synchronous
