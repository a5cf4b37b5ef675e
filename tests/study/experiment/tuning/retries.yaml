orrery: 1
title: Retries and hedges against stalls, on servers with little spare capacity
run_for: 5s
system:
  user:
    kind: client
    arrivals: poisson rate=100/s
    calls:
      server: { timeout: 1s, retry: { max_attempts: 3, backoff: 1ms..10ms }, hedge: { delay: 50ms } }
  server:
    kind: service
    count: 4
    workers: 2
    error_rate: 5%
    service_time:
      mixture: [ { weight: 90%, of: exponential mean=10ms }, { weight: 10%, of: uniform 100ms..300ms } ]
