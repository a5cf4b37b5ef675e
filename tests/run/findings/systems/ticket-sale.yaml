orrery: 1
title: "Concert tickets: a bad timeout is pushed to checkout, and a cache node restarts"
run_for: 45s

system:
  fan:
    kind: client
    count: 2
    arrivals: poisson rate=45/s
    keys: zipf items=600 exponent=0.8
    mix: { browse: 80%, buy: 20% }
    calls: { lb: { timeout: 3s } }
  lb:
    kind: ambassador
    like: haproxy
    timeout server: 2500
    timeout connect: 500
    check: true
    calls: { storefront: {} }
  storefront:
    kind: service
    count: 3
    workers: 24
    calls:
      event-cache: { timeout: 400ms, balance: ring-hash, retry: { max_attempts: 2 } }
      checkout: { timeout: 2s }
    handles:
      browse: { service_time: 3ms, steps: [{ call: event-cache, operation: get }] }
      buy: { service_time: 3ms, steps: [checkout] }
  event-cache:
    kind: shared-cache
    count: 2
    ttl: 60s
    capacity: 600
    start_full: true
    calls: { catalog-db: { timeout: 350ms } }
  catalog-db: { kind: service, data: key-value, workers: 2, service_time: exponential mean=30ms, deduplicate: true }
  checkout:
    kind: service
    count: 2
    workers: 16
    calls:
      seats: { timeout: 300ms, balance: leader }
      psp: { timeout: 800ms, retry: { max_attempts: 3, backoff: 20ms..100ms } }
      mailer: { timeout: 200ms }
    handles:
      buy:
        service_time: 4ms
        steps:
          - { call: seats, operation: withdraw, value: 2, undo: deposit }
          - psp
          - { call: mailer, on_failure: ignore }
  seats: { kind: database, count: 2, data: accounts, initial_balance: 1000, commit: synchronous, deduplicate: true }
  psp: { kind: service, workers: 32, effects: true, service_time: lognormal median=180ms sigma=0.35 }
  mailer: { kind: service, workers: 4, service_time: 10ms }

faults:
  - { id: bad-config, at: 12s, configure: checkout, set: { calls.psp.timeout: 150ms } }
  - { id: revert, at: 26s, configure: checkout, set: { calls.psp.timeout: 800ms } }
  - { id: cache-restart, at: 33s, kill: event-cache-1, for: 2s }

expect:
  - { metric: double_effects, of: psp, at_most: 0 }
  - { metric: success_rate, of: fan, during: 39s..44s, at_least: 99% }
