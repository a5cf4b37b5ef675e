experiment: 1
scenario: overload.yaml
vary:
  - system.user.calls.database.timeout: [30ms, 100ms, 300ms, 900ms]
  - system.user.calls.database.retry.max_attempts: [1, 2, 4]
  - system.user.calls.database.breaker.window.calls: [5, 15, 50]
  - system.user.calls.database.breaker.failure_rate: [30%, 50%, 70%, 90%]
  - system.user.calls.database.breaker.wait_open: [30ms, 150ms, 600ms, 2s]
measures: [success_rate of user]
