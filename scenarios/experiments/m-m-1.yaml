orrery: 2
title: "M/M/1 queue: latency rises sharply with utilization"
patterns: [queueing]
terms: [M/M/1 queue, utilization, Poisson arrivals, service time, queueing theory]
story: >
  The M/M/1 queue is the basic model of a single-threaded server. Requests arrive independently at random times
  (Poisson arrivals). The time to process one (the service time) is exponentially distributed. A client (user) sends
  0.9 requests per second to a service (server) that can process one per second. The server's utilization, the share
  of time it is busy, is therefore 90%. Queueing theory gives a mean latency of 1 / (processing rate - arrival rate):
  2 s at 50% utilization, 5 s at 80% and 10 s at 90%. Watch long queues form although the server is not overloaded.
result: >
  Mean latency, including queueing delay, was {mean latency of user}.
run_for: 20000s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=0.9/s
    calls:
      server: { timeout: 24h }
  server:
    kind: service
    service_time: exponential mean=1s

knobs:
  - { path: system.user.arrivals, label: Arrival rate, values: [poisson rate=0.5/s, poisson rate=0.8/s, poisson rate=0.9/s] }

# The bounds are wide because the sample is small; `orrery published` uses a larger one.
expect:
  - { metric: latency, of: user, stat: mean, at_least: 5s, at_most: 30s }
