orrery: 1
title: Peak EWMA avoids a slow backend even when no request is in flight
run_for: 30s
system:
  app: { kind: client, arrivals: constant rate=8/s, calls: { backend: { timeout: 1s, balance: peak-ewma } } }
  backend: { kind: service, count: 3, service_time: 5ms }
faults:
  - { at: 0s, slow: backend-3, what: service, factor: 20 }
variants:
  - { id: ewma }
  - { id: forgetful, set: { system.app.calls.backend.balance: peak-ewma decay=1ms } }
  - { id: least-request, set: { system.app.calls.backend.balance: least-request } }
expect:
  - { metric: requests, of: backend-3, at_least: 1, at_most: 3, variant: ewma }
  - { metric: requests, of: backend-3, at_least: 50, variant: forgetful }
  - { metric: requests, of: backend-3, at_least: 50, variant: least-request }
