orrery: 1
title: Connect timeouts and cancellations combine with hedges, breakers and a connection pool
run_for: 12s
system:
  app: { kind: client, arrivals: poisson rate=30/s, calls: { proxy: { timeout: 1500ms, connect_timeout: 300ms, retry: {} } } }
  proxy:
    kind: ambassador
    count: 2
    on_client_timeout: cancel
    connection_pool: {}
    health_check: { type: tcp, stagger: true, interval: 500ms, timeout: 200ms }
    limits: { connections: 8 }
    calls:
      backend:
        timeout: 400ms
        connect_timeout: 1200ms
        deadline: 3s
        balance: ring-random
        hedge: { delay: 100ms }
        breaker: { per: endpoint, wait_open: 1s }
        retry: { previous_hosts: same, reconnect_delay: 300ms }
  backend: { kind: service, count: 3, workers: 50, service_time: exponential mean=60ms }
faults:
  - { during: 1s..4s, crash: backend-1 }
  - { during: 2s..3s, pause: proxy-1 }
  - { during: 3s..6s, isolate: backend-2 }
  - { during: 5s..7s, kill: backend-3 }
expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 11s..12s, at_least: 95% }
