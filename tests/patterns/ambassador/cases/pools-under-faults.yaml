orrery: 1
title: Two pooling proxies in a row recover from faults while their servers close idle connections
run_for: 12s
system:
  app: { kind: client, arrivals: poisson rate=40/s, calls: { edge: { timeout: 400ms } } }
  edge:
    kind: ambassador
    connection_pool: { max_idle: 4, wait_for: own, extra_attempt: true }
    calls: { proxy: { timeout: 300ms, connect_timeout: 200ms, retry: { backoff: 0ms..0ms } } }
  proxy:
    kind: ambassador
    idle_timeout: 300ms
    connection_pool: { sharing: aggressive, order: fifo, purge_interval: 200ms }
    tls: { mode: simple }
    calls: { backend: { timeout: 200ms, connect_timeout: 100ms, hedge: { delay: 50ms }, retry: { backoff: 0ms..0ms } } }
  backend: { kind: service, count: 2, workers: 50, service_time: exponential mean=30ms, idle_timeout: 500ms }
faults:
  - { at: 0s, delay: edge <-> proxy, by: 10ms }
  - { during: 1s..1.05s, crash: backend-1 }
  - { during: 2s..3s, pause: proxy }
  - { during: 3s..4s, isolate: backend-2 }
  - { during: 5s..6s, kill: proxy }
  - { during: 6.5s..7s, pause: edge }
  - { during: 7s..8s, pause: backend-1 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 9s..12s, at_least: 95% }
accept: [failed requests at app]
