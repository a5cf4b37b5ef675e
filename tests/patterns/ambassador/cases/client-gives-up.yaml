orrery: 1
title: A client's timeout is no failure of the backend, and only some proxies stop for it
run_for: 20s
system:
  app: { kind: client, arrivals: constant rate=30/s, calls: { proxy: { timeout: 300ms } } }
  proxy: { kind: ambassador, like: nginx, calls: { backend: {} } }
  backend: { kind: service, count: 3, workers: 1000, service_time: exponential mean=100ms }
variants:
  - { id: nginx }
  - { id: blames, set: { system.proxy.on_client_timeout: fail } }
  - id: haproxy
    set: &retrying
      system.backend.service_time: 3s
      system.proxy.like: haproxy
      system.proxy.timeout server: 500
      system.proxy.retries: 2
      system.proxy.retry-on: response-timeout
  - { id: abortonclose, set: { <<: *retrying, system.proxy.option abortonclose: true } }
expect:
  - { invariants: all }
  # 1 - exp(-3) is 95%.
  - { metric: success_rate, of: app, at_least: 92%, at_most: 98%, variant: nginx }
  - { event: host_ejected, of: proxy, is: 0, variant: nginx }
  - { event: host_ejected, of: proxy, at_least: 3, variant: blames }
  - { metric: upstream_ratio, of: proxy, during: 5s..15s, at_least: 2.95, at_most: 3.05, variant: haproxy }
  - { metric: upstream_ratio, of: proxy, during: 5s..15s, at_least: 0.95, at_most: 1.05, variant: abortonclose }
accept: [failed requests at app]
