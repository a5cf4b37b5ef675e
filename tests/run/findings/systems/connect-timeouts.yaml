orrery: 1
title: HAProxy with a crashed and a delayed server
run_for: 20s
system:
  app: { kind: client, arrivals: constant rate=30/s, calls: { proxy: { timeout: 5s } } }
  proxy: { kind: ambassador, like: haproxy, timeout connect: 500, retries: 1, calls: { backend: {} } }
  backend: { kind: service, count: 3 }
faults:
  - { during: 4s..12s, crash: backend-1 }
  - { during: 14s..16s, delay: proxy -> backend, by: 20ms }
