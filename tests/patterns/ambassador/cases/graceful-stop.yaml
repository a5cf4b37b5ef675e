orrery: 1
title: An ambassador, a facade and a service finish their requests before they stop
run_for: 4s
system:
  user:
    kind: client
    arrivals: constant rate=40/s
    calls: { proxy: { timeout: 1s, retry: { max_attempts: 4, backoff: 5ms..20ms } } }
  proxy:
    kind: ambassador
    count: 2
    health_check: { interval: 100ms, timeout: 100ms }
    calls: { facade: { timeout: 1s, retry: { max_attempts: 4, backoff: 5ms..20ms } } }
  facade:
    kind: facade
    count: 2
    calls: { old: { timeout: 1s, retry: { max_attempts: 4, backoff: 5ms..20ms } }, new: { timeout: 1s } }
  migration: { kind: migration, plan: legacy, interval: 100ms }
  old: { kind: service, count: 2, workers: 8, service_time: 100ms, effects: true }
  new: { kind: service }
faults:
  - { at: 500ms, stop: proxy-1, for: 500ms }
  - { at: 1500ms, stop: facade-1, for: 500ms }
  - { at: 2500ms, stop: old-1, for: 500ms }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, is: 100% }
  - { metric: double_effects, of: old, is: 0 }
  - { metric: latency, of: user, stat: max, at_most: 180ms }
