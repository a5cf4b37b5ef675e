orrery: 1
title: Hedging with gRPC retry throttling
run_for: 10s
network: { preset: lan }
system:
  user:
    kind: client
    arrivals: constant rate=100/s
    calls:
      backend: { timeout: 1s, hedge: { delay: 20ms }, retry: { max_attempts: 2 }, retry_budget: tokens }
  backend: { kind: service, count: 3, workers: 100, service_time: 50ms, error_rate: 100% }
variants:
  - { id: with-retry }
  - { id: hedging-alone, set: { system.user.calls.backend.retry: none } }
expect:
  - { metric: requests, of: backend, at_least: 1000, at_most: 1100 }
accept: [failed requests at user]
