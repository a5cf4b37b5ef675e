orrery: 1
title: Envoy's values for no limit let a slow request finish
run_for: 45s
system:
  app: { kind: client, arrivals: constant rate=0.2/s, calls: { proxy: { timeout: 1h } } }
  proxy: { kind: ambassador, like: envoy, timeout: 0s, per_try_timeout: 0s, max_requests: 4294967295, calls: { api: {} } }
  api: { kind: service, workers: 100, service_time: 30s }
expect:
  - { metric: success_rate, of: app, is: 100% }
