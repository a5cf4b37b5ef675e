orrery: 1
title: A route moves to a new service, with change data capture
run_for: 6s
system:
  browser:
    kind: client
    arrivals: poisson rate=60/s
    keys: uniform items=30
    mix: { get: 50%, put: 30%, add: 20% }
    calls: { facade: { deadline: 3s, timeout: 300ms, retry: { max_attempts: 10, backoff: 5ms..50ms } } }
  facade: { kind: facade, captures: capture, calls: { shop: { timeout: 100ms }, cart: { timeout: 100ms } } }
  migration:
    kind: migration
    interval: 400ms
    cutover_timeout: 400ms
    retry_after: 500ms
    plan: 25%, 50%, 75%, primary
    guards: { good: 2, requests: 5, errors: 10% }
  capture: { kind: change-capture, lag: 10ms, calls: { shop: { timeout: 100ms }, cart: { timeout: 100ms } } }
  shop: { kind: service, data: key-value, workers: 16, service_time: 3ms, deduplicate: true }
  cart: { kind: service, data: key-value, workers: 16, service_time: 2ms, deduplicate: true }
