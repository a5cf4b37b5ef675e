orrery: 1
title: Only a listed status is retried, and a POST that was sent is not
run_for: 20s
system:
  app: { kind: client, operation: get, arrivals: constant rate=30/s, calls: { proxy: { timeout: 5s } } }
  proxy: { kind: ambassador, like: nginx, max_fails: 0, proxy_next_upstream: http_502 http_503 http_504, calls: { backend: {} } }
  backend: { kind: service, count: 3 }
faults:
  - { during: 0s..10s, outage: backend-1 }
  - { during: 10s..20s, outage: backend-1, status: 503 }
variants:
  - { id: get }
  - id: mixed-get
    set: &mixed { system.proxy.calls.backend.idempotent: false, system.proxy.calls.backend.idempotent_reads: true }
  - { id: post, set: { <<: *mixed, system.app.operation: put, system.proxy.max_fails: 1 } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 1s..9s, at_least: 66%, at_most: 68% }
  - { metric: success_rate, of: app, during: 11s..19s, is: 100%, variant: get }
  - { metric: success_rate, of: app, during: 11s..19s, is: 100%, variant: mixed-get }
  # The response goes to the client, so it does not count for max_fails either.
  - { metric: success_rate, of: app, during: 11s..19s, at_least: 66%, at_most: 68%, variant: post }
accept: [failed requests at app]
