orrery: 1
title: A breaker opens only on the statuses that it lists
run_for: 2s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 1s, breaker: { on: 503, window: { calls: 5 } } } } }
  api: { kind: service }
faults:
  - { during: 0s..1s, outage: api, status: 500 }
  - { at: 1s, outage: api, status: 503 }
expect:
  - { invariants: all }
  - { metric: trips, of: user, during: 0s..1s, is: 0 }
  - { metric: trips, of: user, is: 1 }
accept: [failed requests at user]
