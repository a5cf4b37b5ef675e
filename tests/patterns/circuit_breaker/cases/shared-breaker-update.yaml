# Both calls share one breaker. At the update one of them is idle, and the other still needs the old breaker.
orrery: 1
title: A policy update replaces a shared breaker while calls are in flight
run_for: 4s
system:
  user: { kind: client, arrivals: poisson rate=60/s, calls: { api: { timeout: 1s } } }
  api:
    kind: service
    workers: 50
    calls:
      db: { timeout: 500ms, breaker: { per: caller } }
      cache: { timeout: 500ms, breaker: { per: caller } }
  db: { kind: service, workers: 50, service_time: 200ms }
  cache: { kind: service, service_time: 1ms }
faults:
  - { at: 2s, configure: api, set: { calls.db.timeout: 400ms } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, at_least: 100% }
