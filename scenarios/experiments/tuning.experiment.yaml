experiment: 2
title: "Tuning: the fewest workers that survive a slow replica"
story: >
  An application calls its backends through a sidecar, and one backend is forty times slower for ten seconds. The
  search chooses the size of the backend together with the sidecar's per-try timeout, attempts and load balancer.
  A short timeout escapes the slow replica, but it also repeats healthy calls, which needs more workers. Combinations
  with two backends are invalid, because the fault slows down the third.
scenario: ambassador/slow-replica
variant: per-try
vary:
  - system.backend.count: 2 to 8 by 1
  - system.backend.workers: 1 to 8 by 1
  - system.ambassador.calls.backend.timeout: [10ms, 20ms, 30ms, 50ms, 80ms, 150ms, 500ms]
  - system.ambassador.calls.backend.retry.max_attempts: 1 to 5 by 1
  - system.ambassador.calls.backend.balance: [random, round-robin, least-request]
minimise: system.backend.count * system.backend.workers as number of workers
measures:
  - p99 latency of app during one-is-slow as p99 latency
  - success_rate of app during one-is-slow as success rate
target:
  - { metric: latency, stat: p99, of: app, during: one-is-slow, at_most: 100ms }
  - { metric: success_rate, of: app, during: one-is-slow, at_least: 99.9% }
budget: 500
