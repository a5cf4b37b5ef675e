orrery: 1
title: The checkout that nobody can change
run_for: 20s
system:
  tills:
    kind: client
    arrivals: poisson rate=30/s
    calls:
      checkout: { timeout: 3s }
  checkout:
    kind: service
    count: 2
    workers: 32
    calls:
      tax-proxy: { timeout: 2s, balance: own }
      cards: { timeout: 2s }
  tax:
    kind: service
    count: 3
    workers: 8
    service_time: uniform 10ms..20ms
  cards:
    kind: service
    workers: 32
    service_time: uniform 10ms..20ms
    effects: true
  tax-proxy:
    kind: ambassador
    beside: checkout
    limits: { retries: 10 }
    calls:
      tax:
        timeout: 400ms
        retry: { max_attempts: 3, backoff: 5ms..50ms }
        outlier_detection: { consecutive: 3, interval: 1s, ejection: 5s..30s, max_ejected: 50% }
        retry_budget: tokens
