orrery: 1
title: A TCP check finds a dead backend, and only an HTTP check one that hangs or fails
run_for: 40s
system:
  app: { kind: client, arrivals: constant rate=30/s, calls: { proxy: { timeout: 5s } } }
  proxy: { kind: ambassador, like: haproxy, timeout server: 200, timeout connect: 200, check: true, inter: 300, calls: { backend: {} } }
  backend: { kind: service, count: 3, workers: 1000 }
faults:
  - { during: 1s..9s, outage: backend-1 }
  - { during: 11s..19s, pause: backend-1 }
  - { during: 21s..29s, kill: backend-1 }
  - { during: 31s..40s, crash: backend-1 }
variants:
  - { id: tcp }
  - { id: http, set: { system.proxy.option httpchk: true } }
  - { id: unchecked, set: { system.proxy.check: false } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 5s..8s, at_least: 65%, at_most: 68%, variant: tcp }
  - { metric: success_rate, of: app, during: 15s..18s, at_least: 65%, at_most: 68%, variant: tcp }
  - { metric: success_rate, of: app, during: 25s..28s, is: 100%, variant: tcp }
  - { metric: success_rate, of: app, during: 35s..38s, is: 100%, variant: tcp }
  - { metric: success_rate, of: app, during: 5s..8s, is: 100%, variant: http }
  - { metric: success_rate, of: app, during: 15s..18s, is: 100%, variant: http }
  - { metric: success_rate, of: app, during: 25s..28s, is: 100%, variant: http }
  - { metric: success_rate, of: app, during: 35s..38s, is: 100%, variant: http }
  - { metric: success_rate, of: app, during: 5s..8s, at_least: 65%, at_most: 68%, variant: unchecked }
  - { metric: success_rate, of: app, during: 15s..18s, at_least: 65%, at_most: 68%, variant: unchecked }
  - { metric: success_rate, of: app, during: 25s..28s, at_least: 65%, at_most: 68%, variant: unchecked }
  - { metric: success_rate, of: app, during: 35s..38s, at_least: 65%, at_most: 68%, variant: unchecked }
accept: [failed requests at app]
