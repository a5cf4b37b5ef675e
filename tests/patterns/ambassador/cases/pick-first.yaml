orrery: 1
title: pick-first stays with a host that answers with errors, and leaves a silent one for good
run_for: 8s
system:
  app: { kind: client, arrivals: constant rate=20/s, calls: { backend: { timeout: 100ms, balance: pick-first } } }
  backend: { kind: service, count: 3, service_time: 5ms }
faults:
  - { at: 1s, outage: backend-1, for: 1s }
  - { at: 3s, crash: backend-1, for: 2s }
  - { at: 7s, outage: backend-1, optional: true }
  - { at: 0s, outage: backend-3, optional: true }
variants:
  - { id: at-once, set: {} }
  - { id: keepalive, set: { system.app.calls.backend.balance: pick-first keepalive=1s } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 0s..0.9s, is: 100% }
  - { metric: success_rate, of: app, during: 1.1s..1.9s, is: 0% }
  - { metric: success_rate, of: app, during: 3.4s..8s, is: 100%, variant: at-once }
  - { metric: success_rate, of: app, during: 3.2s..3.9s, is: 0%, variant: keepalive }
  - { metric: success_rate, of: app, during: 4.4s..8s, is: 100%, variant: keepalive }
accept: [failed requests at app]
