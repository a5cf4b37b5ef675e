# The breaker of db-2 is open when its endpoint is removed at 5 s. It returns at 6 s with a closed breaker.
orrery: 1
title: An endpoint is removed while its breaker is open
run_for: 20s
system:
  user:
    kind: client
    arrivals: poisson rate=50/s
    calls:
      proxy: { timeout: 2s }
  proxy:
    kind: ambassador
    calls:
      db:
        timeout: 500ms
        breaker: { per: endpoint, window: { calls: 10 }, min_calls: 10, failure_rate: 50%, wait_open: 60s }
  db:
    kind: service
    count: 2
    service_time: 1ms
faults:
  - { id: outage, during: 2s..4s, outage: db-2, rate: 100% }
  - { id: remove, at: 5s, remove-endpoint: proxy, endpoint: db-2 }
  - { id: add, at: 6s, add-endpoint: proxy, endpoint: db-2 }
expect:
  - { state: breaker, of: each proxy, is: closed, during: 7s..20s }
  - { metric: requests, of: db-2, during: 7s..20s, at_least: 100 }
  - { metric: breaker_open_time, of: proxy, during: 7s..20s, is: 0s }
