orrery: 1
title: A silent machine costs the connect timeout, and the only backend is awaited
run_for: 20s
system:
  app: { kind: client, arrivals: constant rate=10/s, calls: { proxy: { timeout: 10s } } }
  proxy: { kind: ambassador, like: haproxy, timeout server: 100, timeout connect: 700, option redispatch: true,
           option http-server-close: true, calls: { backend: {} } }
  backend: { kind: service, count: 2, service_time: 1ms }
faults:
  - { during: 2050ms..8s, crash: backend-1 }
  - { during: 15050ms..17s, kill: backend-1 }
variants:
  - { id: two }
  - { id: one, set: { system.backend.count: 1 } }
  - { id: patient, set: { system.backend.count: 1, system.proxy.timeout connect: 0 } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: app, is: 100%, variant: two }
  - { metric: latency, stat: p99, of: app, at_least: 690ms, at_most: 720ms, variant: two }
  # Three waits of 700 ms outlast the restart.
  - { metric: success_rate, of: app, during: 14s..20s, is: 100%, variant: one }
  # The connection request after 7 s succeeds, and `timeout server` begins only then.
  - { metric: success_rate, of: app, is: 100%, variant: patient }
  - { metric: latency, stat: p99, of: app, at_least: 6900ms, at_most: 7100ms, variant: patient }
accept: [failed requests at app]
