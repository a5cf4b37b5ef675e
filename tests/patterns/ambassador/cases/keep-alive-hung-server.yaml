orrery: 1
title: The kernel of a hung server accepts connections, so requests wait for the read timeout
story: With keep-alive, nginx 1.22.1 answered 79.3% of such requests. A TLS handshake needs the hung application.
run_for: 45s
system:
  app: { kind: client, arrivals: poisson rate=15/s, mix: { get: 80%, put: 20% }, calls: { proxy: { timeout: 10s } } }
  proxy:
    kind: ambassador
    like: nginx
    proxy_connect_timeout: 2s
    proxy_read_timeout: 30s
    proxy_next_upstream: error timeout http_502 http_503
    proxy_next_upstream_tries: 2
    proxy_http_version: 1.1
    proxy_set_header: { Connection: "" }
    max_fails: 3
    fail_timeout: 30s
    calls: { backend: { idempotent: false, idempotent_reads: true } }
  backend: { kind: service, count: 3, workers: 32, service_time: lognormal median=200ms sigma=0.5 }
faults:
  - { at: 10s, pause: backend-2 }
variants:
  - { id: pool, set: { system.proxy.connection_pool.idle_timeout: 60s } }
  - { id: keepalive, set: { system.proxy.keepalive: 32 } }
  - { id: tls, set: { system.proxy.keepalive: 32, system.proxy.tls.mode: simple } }
expect:
  - { invariants: all }
  # The lower bounds must also hold if the requests that still wait at the end fail. That takes off 5 points.
  - { metric: success_rate, of: app, at_least: 72%, at_most: 83%, variant: pool }
  - { metric: success_rate, of: app, at_least: 72%, at_most: 83%, variant: keepalive }
  - { metric: connect_failures, of: proxy, is: 0, variant: keepalive }
  - { metric: success_rate, of: app, at_least: 98%, variant: tls }
