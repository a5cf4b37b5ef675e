experiment: 1
scenario: retries.yaml
vary:
  - system.user.calls.server.timeout: [25ms, 50ms, 100ms, 400ms]
  - system.user.calls.server.hedge.delay: [1ms, 4ms, 12ms, 24ms]
  - system.user.calls.server.retry.max_attempts: [1, 2, 4]
  - system.user.calls.server.balance: [random, round-robin, least-request]
  - system.server.queue.limit: [0, 1, 4, 100]
measures: [mean latency of user]
target: [{ metric: success_rate, of: user, at_least: 99% }]
