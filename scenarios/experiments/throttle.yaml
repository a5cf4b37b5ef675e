orrery: 2
title: "Adaptive throttling: a client sheds load before sending it"
patterns: [overload]
terms: [adaptive throttling, overload, goodput]
story: >
  With adaptive throttling, a client protects a server from overload by dropping some of its own requests before
  sending them (Google, Site Reliability Engineering, 2016, chapter 21). The client (user) generates 1000 requests per
  second for a service (backend) that can process 100. The client measures the rate at which the backend accepted
  requests over the last two minutes, and sends at about twice that rate. The backend therefore receives about 200
  requests per second and rejects 100. Without throttling, it would have to reject 900. Goodput, the rate of
  successful requests, stays at the backend's capacity.
result: >
  From 150 s to 240 s, the offered load was {offered_load of user during 150s..240s} and the backend received
  {arrival_rate of backend during 150s..240s}. Goodput was {goodput of user during 150s..240s}.
run_for: 240s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=1000/s
    calls:
      backend: { timeout: 2s, adaptive_throttle: { k: 2, window: 2min } }
  backend:
    kind: service
    service_time: 10ms
    queue: { limit: 20 }

knobs:
  - { path: system.user.calls.backend.adaptive_throttle.k, label: Throttle multiplier (k), values: [1.1, 1.5, 2, 4] }

expect:
  - { metric: goodput, of: user, during: 150s..240s, at_least: 98/s, at_most: 101/s }
  - { metric: arrival_rate, of: backend, during: 150s..240s, at_least: 194/s, at_most: 206/s }

show: { claim: arrival_rate of backend }
accept: [failed requests at user]
