# The update at 5 s replaces the open breaker with a closed one, which opens at 15 s.
orrery: 1
title: A configuration update replaces an open breaker
run_for: 20s
system:
  user:
    kind: client
    arrivals: poisson rate=50/s
    calls:
      api: { timeout: 2s }
  api:
    kind: service
    workers: 50
    service_time: 1ms
    calls:
      db:
        timeout: 500ms
        breaker: { window: { calls: 10 }, min_calls: 10, failure_rate: 50%, wait_open: 60s }
  db:
    kind: service
    service_time: 1ms
faults:
  - { id: first, during: 2s..4s, outage: db, rate: 100% }
  - { id: update, at: 5s, configure: api, set: { calls.db.timeout: 400ms } }
  - { id: second, during: 15s..17s, outage: db, rate: 100% }
expect:
  - { state: breaker, of: each api, is: closed, during: 6s..15s }
  - { metric: success_rate, of: user, during: 6s..15s, at_least: 100% }
  - { metric: breaker_open_time, of: api, during: 6s..15s, is: 0s }
  - { event: breaker_opened, of: api, is: 2 }
accept: [failed requests at user]
