orrery: 1
title: A proxy with a circuit breaker and a rate limit
run_for: 8s
system:
  app: { kind: client, arrivals: poisson rate=100/s, calls: { ambassador: { timeout: 3s, balance: own } } }
  ambassador:
    kind: ambassador
    beside: app
    calls:
      backend:
        timeout: 50ms
        breaker: { window: { calls: 20 }, min_calls: 10, half_open_calls: 3, wait_open: 500ms }
        rate_limit: token-bucket rate=80/s burst=1 wait=0ms
  backend: { kind: service, count: 2, workers: 4, service_time: 10ms }
