orrery: 2
title: "M/M/c queue: four workers share one queue"
patterns: [queueing]
terms: [M/M/c queue, Erlang C, thread pool, queueing delay]
story: >
  The M/M/c queue models a thread pool, such as a web server's, in which c workers share one queue. Arrival times and
  processing times are random. A client (user) sends 3.6 requests per second to a service (server) with four workers.
  A request takes 1 s to process on average, so the workers are busy 90% of the time. The Erlang C formula from
  queueing theory predicts that 78.8% of requests must wait for a worker. The mean queueing delay over all requests is
  1.97 s. A single worker that is equally busy has a mean queueing delay of 9 s.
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
