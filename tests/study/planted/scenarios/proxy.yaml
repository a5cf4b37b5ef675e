orrery: 1
title: A proxy with retries and a retry budget
run_for: 6s
system:
  app: { kind: client, arrivals: poisson rate=100/s, calls: { ambassador: { timeout: 3s, balance: own } } }
  ambassador:
    kind: ambassador
    beside: app
    calls:
      backend:
        deadline: 500ms
        timeout: 100ms
        retry: { max_attempts: 3, backoff: 10ms..50ms }
        retry_budget: limit max=4
  backend: { kind: service, count: 3, workers: 8, service_time: 10ms }
