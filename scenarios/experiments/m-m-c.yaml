orrery: 1
title: "M/M/c queue: four workers share one queue"
patterns: [queueing]
terms: [M/M/c queue, Erlang C, thread pool, queueing delay]
story: >
  The M/M/c queue models a thread pool, such as a web server's, in which several workers share one queue. A client
  (user) sends 3.6 requests per second to a service (server) with four workers and a mean service time of 1 s, a
  utilisation of 90%. The Erlang C formula predicts that 78.8% of requests wait, and that the mean queueing delay over
  all requests is 1.97 s. A single worker at the same utilisation has a mean queueing delay of 9 s.
result: >
  Mean latency, including queueing delay, was {mean latency of user}.
run_for: 10000s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=3.6/s
    calls:
      server: { timeout: 24h }
  server:
    kind: service
    workers: 4
    service_time: exponential mean=1s

knobs:
  - { path: system.server.workers, label: Workers, values: [4, 5, 8] }
  - { path: system.user.arrivals, label: Arrival rate, values: [poisson rate=2/s, poisson rate=3.6/s, poisson rate=3.8/s] }

# The bounds are wide because the sample is small; `orrery published` uses a larger one.
expect:
  - { metric: latency, of: user, stat: mean, at_least: 2s, at_most: 5s }
