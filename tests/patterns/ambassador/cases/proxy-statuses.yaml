orrery: 1
title: A proxy's status tells its caller why the request failed
run_for: 8s
system:
  app: { kind: client, arrivals: constant rate=20/s, calls: { edge: { timeout: 5s } } }
  edge:
    kind: ambassador
    limits: { retries: 100 }
    calls: { proxy: { timeout: 2s, retry: { on: "502", max_attempts: 2, backoff: 0ms..0ms } } }
  proxy: { kind: ambassador, calls: { backend: { timeout: 1s, connect_timeout: 100ms } } }
  backend: { kind: service, service_time: 100ms, workers: 100 }
faults:
  - { during: 1s..3s, kill: backend }
  - { during: 4s..8s, crash: backend }
variants:
  - { id: plain }
  - { id: nginx, set: { system.proxy.like: nginx } }
expect:
  - { invariants: all }
  - { metric: upstream_ratio, of: edge, during: 1500ms..2500ms, at_most: 1.1, variant: plain }
  - { metric: upstream_ratio, of: edge, during: 1500ms..2500ms, at_least: 1.9, variant: nginx }
  - { metric: upstream_ratio, of: edge, during: 6s..8s, at_most: 1.1 }
accept: [failed requests at app]
