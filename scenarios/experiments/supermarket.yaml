orrery: 2
title: "Power of two choices: picking the shorter of two queues"
patterns: [load-balancing, queueing]
terms: [power of two choices, supermarket model]
story: >
  With the power of two choices, a load balancer such as Envoy picks two servers at random and uses the less loaded
  one. In this setup, known as the supermarket model, a client (user) sends requests to 500 servers, each with its own
  queue. A request takes 1 s to process on average, and the servers are 90% busy. Theory predicts a long-run mean
  latency of 10 s with one random choice and 2.6 s with two choices (Mitzenmacher, The Power of Two Choices in
  Randomized Load Balancing, 2001). With one choice, the queues are still growing when this short run ends, so the
  measured latency is lower than predicted.
result: >
  From 60 s to 100 s, mean latency was {random: mean latency of user during 60s..100s} with random selection and
  {two-choices: mean latency of user during 60s..100s} with least-request balancing.
run_for: 100s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=450/s
    calls:
      server: { timeout: 24h, balance: least-request choices=2 }
  server:
    kind: service
    count: 500
    service_time: exponential mean=1s

variants:
  - { id: random, title: one random queue, set: { system.user.calls.server.balance: random } }
  - { id: two-choices, title: shorter of two queues, set: {} }

knobs:
  - { path: system.user.calls.server.balance, label: Load-balancing algorithm, values: [random, least-request choices=2, least-request choices=5] }

# The queues need hundreds of seconds to reach steady state; `orrery published` runs that long.
expect:
  - { metric: latency, of: user, stat: mean, during: 60s..100s, at_least: 4s, at_most: 12s, variant: random }
  - { metric: latency, of: user, stat: mean, during: 60s..100s, at_least: 2.3s, at_most: 2.9s, variant: two-choices }
  - { metric: latency, of: user, stat: mean, during: 60s..100s, variant: two-choices, at_most: 0.6 times random }
