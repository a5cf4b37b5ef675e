orrery: 1
title: Health checks wait in the same queue as requests
run_for: 60s
system:
  user: { kind: client, arrivals: poisson rate=40/s, calls: { lb: { timeout: 30s } } }
  lb: { kind: ambassador, like: haproxy, check: true, option httpchk: true, inter: 2s, timeout server: 30s, calls: { web: {} } }
  web: { kind: service, count: 3, service_time: 50ms }
faults:
  - { at: 10s, overload: user, factor: 3, for: 15s }
variants:
  - { id: haproxy }
  - { id: management-port, set: { system.lb.health_check.queued: false } }
  - { id: envoy, set: { system.lb: { kind: ambassador, like: envoy, health_check: { interval: 2s }, calls: { web: {} } } } }
  - { id: plain, set: { system.lb: { kind: ambassador, health_check: { interval: 2s }, calls: { web: { timeout: 30s } } } } }
expect:
  - { invariants: all }
  - { event: health_check_failed, of: lb, at_least: 3, variant: haproxy }
  - { event: health_check_failed, of: lb, at_least: 3, variant: envoy }
  - { event: health_check_failed, of: lb, at_most: 0, variant: management-port }
  - { event: health_check_failed, of: lb, at_most: 0, variant: plain }
accept: [failed requests at user]
