orrery: 1
title: Envoy retries by status, and waits for a connection beyond the per-try timeout
run_for: 40s
system:
  app: { kind: client, arrivals: closed think=500ms, calls: { proxy: { timeout: 30s } } }
  proxy: { kind: ambassador, like: envoy, retry_on: gateway-error, per_try_timeout: 0.1s, calls: { backend: {} } }
  backend: { kind: service, count: 2, service_time: 1ms }
faults:
  - { during: 0s..10s, outage: backend-1, status: 500 }
  - { during: 10s..20s, outage: backend-1, status: 502 }
  - { at: 20s, crash: backend-1 }
variants:
  - { id: gateway }
  - id: listed
    set:
      system.proxy.retry_on: retriable-status-codes,connect-failure
      system.proxy.retriable_status_codes: [500]
      system.proxy.connect_timeout: 0.25s
  - { id: no-retries, set: { system.proxy.max_retries: 0 } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 0s..9s, at_most: 90%, variant: gateway }
  - { metric: success_rate, of: app, during: 11s..40s, is: 100%, variant: gateway }
  - { metric: latency, stat: max, of: app, at_least: 5s, at_most: 5.1s, for: successes, variant: gateway }
  - { metric: success_rate, of: app, during: 0s..9s, is: 100%, variant: listed }
  - { metric: success_rate, of: app, during: 11s..19s, at_most: 90%, variant: listed }
  - { metric: latency, stat: max, of: app, at_least: 250ms, at_most: 300ms, for: successes, variant: listed }
  - { metric: success_rate, of: app, during: 11s..19s, at_most: 90%, variant: no-retries }
accept: [failed requests at app]
