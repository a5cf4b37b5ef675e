orrery: 1
title: With one of three backends killed, each proxy's defaults decide what is retried
run_for: 30s
system:
  app: { kind: client, arrivals: constant rate=30/s, calls: { proxy: { timeout: 10s } } }
  proxy: { kind: ambassador, like: nginx, calls: { backend: {} } }
  backend: { kind: service, count: 3 }
faults:
  - { at: 5s, kill: backend-2 }
variants:
  - { id: nginx }
  - { id: haproxy, set: { system.proxy.like: haproxy } }
  - { id: redispatch, set: { system.proxy.like: haproxy, system.proxy.option redispatch: true } }
  - { id: envoy, set: { system.proxy.like: envoy } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: app, is: 100%, variant: nginx }
  # One failure, and a trial request every 11 s.
  - { event: host_ejected, of: proxy, is: 3, variant: nginx }
  - { metric: success_rate, of: app, during: 10s..26s, at_least: 66%, at_most: 67%, variant: haproxy }
  - { metric: upstream_ratio, of: proxy, during: 10s..30s, at_least: 1.95, at_most: 2.05, variant: haproxy }
  - { metric: success_rate, of: app, is: 100%, variant: redispatch }
  - { metric: success_rate, of: app, during: 10s..30s, at_least: 66%, at_most: 67%, variant: envoy }
accept: [failed requests at app]
