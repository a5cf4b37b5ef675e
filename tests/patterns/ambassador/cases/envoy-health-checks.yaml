orrery: 1
title: Envoy believes one error response, and a passed check ends an ejection
run_for: 10s
system:
  app: { kind: client, arrivals: constant rate=40/s, calls: { proxy: { timeout: 1s } } }
  proxy:
    kind: ambassador
    like: envoy
    timeout: 50ms
    consecutive_5xx: 2
    max_ejection_percent: 50
    health_check: { interval: 1s, unhealthy: 3 }
    calls: { backend: {} }
  backend: { kind: service, count: 4, workers: 10, service_time: 5ms }
faults:
  - { during: 0s..5s, slow: backend-1, what: service, factor: 20 }
  - { at: 6500ms, outage: backend-2 }
  - { at: 6500ms, kill: backend-3 }
variants:
  - { id: envoy }
  - { id: plain, set: { system.proxy.health_check.fail_fast: false, system.proxy.health_check.ends_ejection: false } }
expect:
  - { invariants: all }
  - { metric: ejections, of: proxy, during: 0s..6s, is: 5, variant: envoy }
  - { metric: ejections, of: proxy, during: 0s..6s, is: 1, variant: plain }
  - { event: health_check_failed, of: proxy, during: 0s..8500ms, is: 1, variant: envoy }
  - { event: health_check_failed, of: proxy, during: 0s..8500ms, is: 0, variant: plain }
  - { event: health_check_failed, of: proxy, is: 2 }
accept: [failed requests at app]
