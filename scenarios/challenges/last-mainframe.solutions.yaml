cancel-failed-bookings:
  - canary (2)
  - hedging at facade -> fares
  - shards (2)
  - undo
  - bulkhead at website -> payments
  - retry at website -> payments
  - system.website.calls.payments.retry.on = 500
  - system.website.calls.payments.retry.backoff = 10ms..50ms
charge-later:
  - canary (2)
  - circuit-breaker at facade -> fares (2)
  - retry at facade -> fares
  - system.facade.calls.fares.timeout = 100ms
  - system.facade.calls.fares.retry.backoff = 5ms..20ms
  - shards (2)
  - topic at website -> payments
  - idempotency-keys
