orrery: 1
title: A refused connection is retried on another instance, even for a call that is not idempotent
run_for: 4s
system:
  user:
    kind: client
    arrivals: poisson rate=100/s
    calls:
      shop: { timeout: 200ms, idempotent: false, retry: { max_attempts: 2, on: connect-failure, non_idempotent: unstarted } }
  shop: { kind: service, count: 2, workers: 4, service_time: 2ms }
faults:
  - { id: down, at: 1s, kill: shop-1, for: 2s }
variants:
  - { id: killed, title: Killed, set: {} }
  - { id: crashed, title: Crashed, set: { faults.down: { id: down, at: 1s, crash: shop-1, for: 2s } } }
  - { id: late, title: Started late, set: { faults.down: { id: down, at: 3s, start: shop-1 } } }
expect:
  - { metric: success_rate, of: user, during: 1100ms..3s, at_least: 100%, variant: killed }
  - { metric: success_rate, of: user, during: 0s..3s, at_least: 100%, variant: late }
  - { metric: success_rate, of: user, during: 1300ms..3s, at_most: 60%, variant: crashed }
  - { metric: requests, of: shop-1, during: 3s..4s, at_least: 25 }
