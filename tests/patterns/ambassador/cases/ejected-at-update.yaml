orrery: 1
title: A policy update and a removal each end an ejection
run_for: 12s
system:
  user: { kind: client, arrivals: poisson rate=50/s, calls: { proxy: { timeout: 2s } } }
  proxy:
    kind: ambassador
    calls:
      db: { timeout: 500ms, outlier_detection: { max_ejected: 50% } }
  db: { kind: service, count: 2, service_time: 1ms }
faults:
  - { during: 1s..2s, outage: db-2 }
  - { at: 3s, configure: proxy, set: { calls.db.timeout: 400ms } }
  - { during: 6s..7s, outage: db-2 }
  - { at: 8s, remove-endpoint: proxy, endpoint: db-2 }
  - { at: 9s, add-endpoint: proxy, endpoint: db-2 }
expect:
  - { invariants: all }
  - { event: host_ejected, of: proxy, is: 2 }
  - { metric: requests, of: db-2, during: 4s..6s, at_least: 20 }
  - { metric: requests, of: db-2, during: 10s..12s, at_least: 20 }
