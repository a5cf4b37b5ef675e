orrery: 1
title: Three tiers whose workers wait for each other
run_for: 3s
system:
  user: { kind: client, arrivals: poisson rate=100/s, calls: { web: { timeout: 2s } } }
  web: { kind: service, service_time: 4ms, calls: { app: { timeout: 2s } } }
  app: { kind: service, service_time: exponential mean=10ms, calls: { db: { timeout: 2s } } }
  db: { kind: service, service_time: exponential mean=15ms }
