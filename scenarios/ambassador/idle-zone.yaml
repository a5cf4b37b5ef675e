orrery: 2
title: "Zone-aware routing: one zone is overloaded while the other is idle"
patterns: [ambassador]
terms: [zone-aware routing]
story: >
  Zone-aware routing, as in Kubernetes and Istio, keeps a call in the caller's zone while an instance there is healthy.
  A client (user) and its proxy are in zone a. The service (web) has one instance there and one in zone b. Local calls
  save the trip between the zones. At 4 s the load rises above what one instance can serve. The local instance still
  passes its health checks, so the other one gets nothing. Balancing over both zones is slower, but carries the load.
result: >
  In the rush, {local: success_rate of user during rush} of the requests succeeded with a zone preference, and
  {spread: success_rate of user during rush} without it. Before it, the mean latency was
  {local: mean latency of user during 0s..4s} and {spread: mean latency of user during 0s..4s}.
run_for: 10s
network:
  zones: { a: {}, b: {} }
  links: [{ between: a <-> b, latency: 5ms, bandwidth: 1Gbit/s }]

system:
  user:
    kind: client
    on: [a]
    arrivals: constant rate=20/s
    calls: { proxy: { timeout: 1s } }
  proxy:
    kind: ambassador
    on: [a]
    health_check: { interval: 1s }
    calls: { web: { timeout: 500ms, prefer_zone: true } }
  web: { kind: service, count: 2, on: [a, b], workers: 1, service_time: 20ms, queue: { limit: 10 } }

faults:
  - { id: rush, during: 4s..9s, overload: user, factor: 4 }

variants:
  - { id: local, title: Prefer the local zone, set: {} }
  - { id: spread, title: Use both zones, set: { system.proxy.calls.web.prefer_zone: false } }

knobs:
  - { path: system.web.count, label: Instances, values: [2, 3, 4] }

expect:
  - { invariants: all }
  - { metric: requests, of: web-2, is: 0, variant: local }
  - { metric: success_rate, of: user, during: 4s..9s, at_most: 70%, variant: local }
  - { metric: success_rate, of: user, during: 4s..9s, is: 100%, variant: spread }
