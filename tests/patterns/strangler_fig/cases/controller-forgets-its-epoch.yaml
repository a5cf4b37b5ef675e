orrery: 1
title: "The migration controller restarts with an epoch that no facade has received"
story: >
  The facade is cut off while the controller raises the stores' fences. The restarted controller learns its epoch from
  the facade, so it must move past those fences, or every request waits for good.
run_for: 10s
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
    plan: "25%, 50%, 75%, primary"
    guards: { good: 2, requests: 5, errors: 10% }
  capture: { kind: change-capture, lag: 10ms, calls: { shop: { timeout: 100ms }, cart: { timeout: 100ms } } }
  shop: { kind: service, data: key-value, workers: 16, service_time: 3ms, deduplicate: true }
  cart: { kind: service, data: key-value, workers: 16, service_time: 2ms, deduplicate: true }
faults:
  - { at: 138.605ms, delay: capture <-> shop, by: 550ms, for: 5.8ms }
  - { at: 142.054ms, crash: shop-1, for: 1.1ms }
  - { at: 144.105ms, partition: facade-1 <-> browser and migration and capture and shop and cart, for: 880ms }
  - { at: 542ms, partition: shop-1 <-> capture, for: 320ms }
  - { at: 1.727s, crash: migration-1, for: 46ms }
expect:
  - { invariants: all }
  - { metric: goodput, of: browser, during: 6s..10s, at_least: 40/s }
