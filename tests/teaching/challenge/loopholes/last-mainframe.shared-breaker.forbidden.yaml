orrery: 1
title: The last mainframe
run_for: 17s
system:
  travellers:
    kind: client
    arrivals: poisson rate=40/s
    keys: increasing
    mix:
      search: 70%
      book: 30%
    calls:
      website:
        timeout: 2s
  website:
    kind: service
    workers: 40
    calls:
      facade:
        timeout: 1s
      seats-router:
        timeout: 1s
        breaker:
          per: caller
          window:
            calls: 10
          failure_rate: 50%
          wait_open: 3s
          half_open_calls: 3
      payments:
        timeout: 300ms
        breaker:
          per: caller
          window:
            calls: 10
          failure_rate: 50%
          wait_open: 3s
          half_open_calls: 3
        retry:
          max_attempts: 1000
          backoff: 50ms..50ms
          jitter: none
          'on': 5xx local-rejection
    handles:
      search:
        steps:
        - call: facade
          operation: get
      book:
        steps:
        - call: seats-router
          operation: put
        - call: payments
          operation: charge
  facade:
    kind: facade
    calls:
      mainframe:
        timeout: 1s
      fares:
        timeout: 1s
        hedge:
          delay: 150ms
  rollout:
    kind: migration
    plan: shadow, 5%, 25%, primary
    guards:
      errors: 1%
      requests: 1
      good: 2
      comparisons: 50
      differences:
        tolerated: 10%
      latency: 400ms
  mainframe:
    kind: service
    workers: 8
    service_time: 40ms
  fares:
    kind: service
    count: 3
    workers: 16
    service_time: uniform 10ms..30ms
  seats:
    kind: shard
    count: 4
    workers: 1
    service_time: 40ms
    directory: seats-directory
  payments:
    kind: service
    workers: 400
    service_time: 50ms
    effects: true
    idempotent: true
  seats-directory:
    kind: shard-directory
    shards: seats
  seats-router:
    kind: shard-router
    count: 2
    directory: seats-directory
    calls:
      seats:
        timeout: 1s
