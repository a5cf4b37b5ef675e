orrery: 1
title: A pod of four groups
run_for: 10s
system:
  user: { kind: client, arrivals: poisson rate=3/s, mix: { get: 50%, put: 50% }, calls: { web: { timeout: 1s } } }
  web: { kind: service, count: 2, service_time: 400ms, calls: { proxy: { balance: own, timeout: 1s } } }
  proxy: { kind: ambassador, count: 2, beside: web, calls: { db: { timeout: 1s } } }
  side: { kind: service, count: 2, beside: web }
  cache: { kind: shared-cache, count: 2, beside: web, calls: { db: { timeout: 1s } } }
  db: { kind: database }
