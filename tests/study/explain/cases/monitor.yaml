orrery: 1
title: Buyers retry, and a monitor does not
run_for: 20s
system:
  buyer: { kind: client, arrivals: constant rate=100/s, calls: { api: { timeout: 200ms, retry: { max_attempts: 3, backoff: 1ms..2ms } } } }
  monitor: { kind: client, arrivals: constant rate=1/s, calls: { api: { timeout: 500ms } } }
  api: { kind: service, count: 2, workers: 32, service_time: 2ms }
faults: [{ at: 4s, crash: api-1, for: 8s }]
