orrery: 1
title: A retry repeats calls that the open breaker rejects only if it is told to
run_for: 29s
system:
  caller:
    kind: client
    arrivals: constant rate=0.1/s
    calls:
      backend:
        timeout: 500ms
        retry: { max_attempts: 5, backoff: 1s..1s, jitter: none }
        breaker: { window: { calls: 2 }, wait_open: 60s }
  backend: { kind: service, error_rate: 100% }
variants:
  - { id: gives-up, set: {} }
  - { id: retries, set: { system.caller.calls.backend.retry.on: 5xx local-rejection } }
  - id: breaker-outside
    set:
      system.caller.calls.backend.retry.on: 5xx local-rejection
      system.caller.calls.backend.order: breaker retry
      system.caller.calls.backend.breaker.window.calls: 1
expect:
  - { invariants: all }
  - { metric: calls_refused, of: caller, is: 2, variant: gives-up }
  - { metric: calls_refused, of: caller, is: 8, variant: retries }
  - { metric: calls_refused, of: caller, is: 1, variant: breaker-outside }
accept: [failed requests at caller]
