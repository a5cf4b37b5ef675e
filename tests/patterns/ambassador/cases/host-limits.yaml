orrery: 1
title: Limits per server agree with queueing theory, and each nginx worker counts for itself
run_for: 100s
system:
  app: { kind: client, arrivals: poisson rate=30/s, calls: { proxy: { timeout: 20s } } }
  proxy: { kind: ambassador, like: nginx, calls: { backend: {} } }
  backend: { kind: service, count: 2, workers: 1000, service_time: exponential mean=100ms }
variants:
  - { id: loss, set: { system.proxy.max_conns: 2 } }
  - { id: queue, set: { system.proxy.like: haproxy, system.proxy.maxconn: 2 } }
  - id: workers
    set: &workers { system.proxy.max_conns: 2, system.proxy.worker_processes: 4, system.backend.service_time: 19s }
  - { id: zone, set: { <<: *workers, system.proxy.zone: backend 64k } }
expect:
  - { invariants: all }
  # With 4 places and a load of 3, Erlang B gives a loss of 20.6%, and Erlang C a mean wait of 51 ms.
  - { metric: success_rate, of: app, at_least: 75%, at_most: 84%, variant: loss }
  - { metric: latency, stat: mean, of: app, at_least: 120ms, at_most: 200ms, variant: queue }
  - { event: attempted, of: proxy, during: 0s..15s, is: 16, variant: workers }
  - { event: attempted, of: proxy, during: 0s..15s, is: 4, variant: zone }
accept: [failed requests at app]
