orrery: 1
title: A breaker and retries around a database that slows down
run_for: 6s
system:
  user:
    kind: client
    arrivals: poisson rate=80/s
    calls:
      database:
        deadline: 1s
        timeout: 100ms
        retry: { max_attempts: 3, backoff: 50ms..400ms }
        breaker: { window: { calls: 10 }, failure_rate: 50%, wait_open: 1s, half_open_calls: 3 }
  database: { kind: service, workers: 2, error_rate: 20%, service_time: exponential mean=15ms }
faults:
  - { during: 1s..3s, slow: database, factor: 6 }
