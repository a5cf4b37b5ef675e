orrery: 1
title: A client with a circuit breaker and retries
run_for: 8s
system:
  client:
    kind: client
    arrivals: poisson rate=100/s
    calls:
      service:
        timeout: 50ms
        retry: { max_attempts: 3, backoff: 5ms..20ms }
        breaker: { window: { calls: 20 }, min_calls: 10, half_open_calls: 3, wait_open: 500ms }
  service: { kind: service, count: 2, workers: 4, service_time: 10ms }
