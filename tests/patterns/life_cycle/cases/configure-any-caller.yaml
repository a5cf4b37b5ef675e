orrery: 1
title: configure changes the call policies of clients and services
run_for: 6s
system:
  user: { kind: client, arrivals: constant rate=50/s, calls: { api: { timeout: 10ms } } }
  api:
    kind: service
    workers: 16
    service_time: 1ms
    calls:
      quick: { timeout: 100ms, breaker: { window: { calls: 10 }, min_calls: 5, wait_open: 300ms } }
      slow: { timeout: 20ms, retry: { max_attempts: 2 } }
  quick: { kind: service, workers: 16, service_time: 1ms }
  slow: { kind: service, workers: 16, service_time: 50ms }
faults:
  - { at: 1s, configure: user, set: { calls.api.timeout: 500ms } }
  - { at: 2s, configure: api, set: { calls.slow.timeout: 100ms } }
  - { at: 3s, kill: api, for: 100ms }
  - { at: 5s, outage: quick, for: 1s }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 0s..1900ms, is: 0% }
  - { metric: success_rate, of: user, during: 2300ms..2900ms, is: 100% }
  - { metric: success_rate, of: user, during: 3500ms..4900ms, is: 100% }
  - { event: breaker_opened, of: api, at_least: 1 }
accept: [failed requests at user]
