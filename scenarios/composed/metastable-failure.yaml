orrery: 2
title: "Metastable failure: retries sustain an overload after the outage"
patterns: [retry, overload]
terms: [metastable failure, goodput]
story: >
  A metastable failure is an overload that continues after its original cause has ended. A database can process 300
  requests/s; its client (user) sends 280 requests/s, times out after one second and retries once. At 20 s the
  database pauses for ten seconds and builds a backlog. Every response now arrives too late, so every request is
  retried: 280 requests/s become 560, and goodput (the rate of successful requests) stays at zero. If the client sends
  only 140 requests/s, the doubled load is below capacity, and the backlog slowly drains. The example is from Bronson,
  Aghayev, Charapko and Zhu, Metastable Failures in Distributed Systems, HotOS 2021.
result: >
  After the outage, {stuck: success_rate of user during outage.end..240s} of the requests succeeded at the higher
  load, and {recovers: success_rate of user during outage.end..240s} of them at the lower load.
run_for: 240s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=280/s
    calls:
      database: { timeout: 1s, retry: { max_attempts: 2, backoff: 0ms..0ms } }
  database:
    kind: service
    service_time: 3333333ns

faults:
  - { id: outage, at: 20s, pause: database, for: 10s }

variants:
  - { id: stuck, title: Load of 280 requests/s, set: {} }
  - { id: recovers, title: Load of 140 requests/s, set: { system.user.arrivals: poisson rate=140/s } }

knobs:
  - { path: system.user.calls.database.retry.max_attempts, label: Maximum attempts, values: [1, 2, 3] }
  - { path: system.database.queue.drop_expired, label: Drop expired requests, values: [false, true] }

expect:
  - { metric: success_rate, of: user, during: 2s..19s, at_least: 99.9% }
  - { metric: arrival_rate, of: database, during: 60s..240s, at_least: 543.2/s, at_most: 576.8/s, variant: stuck }
  - { metric: goodput, of: user, during: 60s..240s, at_most: 3/s, variant: stuck }
  - { metric: success_rate, of: user, during: 200s..240s, at_least: 99.9%, variant: recovers }
  - { metric: arrival_rate, of: database, during: 200s..240s, at_most: 155/s, variant: recovers }
  - { metric: time_to_recover, of: user, at_least: 200s, variant: stuck }
  - { metric: time_to_recover, of: user, at_most: 200s, variant: recovers }
  - { metric: goodput, of: user, during: 200s..240s, variant: stuck, at_most: 0.1 times recovers }
  - { metric: arrival_rate, of: database, during: 200s..240s, variant: stuck, at_least: 3.5 times recovers }
accept: [failed requests at user]
