orrery: 1
title: Friday night
run_for: 20s
system:
  riders:
    kind: client
    arrivals: poisson rate=25/s
    keys: increasing
    operation: book
    calls:
      gateway: { timeout: 3s, retry: { max_attempts: 2, backoff: 50ms..50ms } }
  gateway:
    kind: service
    count: 2
    workers: 32
    calls:
      eta: { timeout: 10s }
      trips: { timeout: 10s }
    handles:
      book: { steps: [{ call: eta, operation: get }, { call: trips, operation: put }] }
    queue: { discipline: lifo, drop_expired: true }
  eta:
    kind: service
    workers: 32
    calls:
      maps: { timeout: 600ms, breaker: { window: { calls: 20 }, wait_open: 2s, half_open_calls: 3 },
              fallback: { answer: static } }
  maps:
    kind: service
    workers: 100
    service_time: uniform 40ms..60ms
  trips:
    kind: service
    count: 2
    workers: 8
    calls:
      database: { timeout: 400ms, balance: leader, retry: { max_attempts: 5, backoff: 300ms..3s } }
  database:
    kind: database
    count: 3
    workers: 2
    service_time: 30ms
    failover: { after: 1s }
    commit: synchronous
