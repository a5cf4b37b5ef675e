experiment: 2
title: "M/M/1 queue: response time rises steeply with utilization"
story: >
  One worker serves Poisson arrivals with exponential service times that average 1 s. At 90% utilization, a request
  takes ten times as long as on an idle server.
scenario: experiments/m-m-1
set: { run_for: 402000s }
vary:
  - system.user.arrivals: [poisson rate=0.5/s, poisson rate=0.8/s, poisson rate=0.9/s]
seeds: 1..16
measures: [mean latency of user during 2000s..402000s as response time]
judged: false
source: >
  Queueing theory: M/M/1 response time = service time / (1 - utilization)
published:
  - { level: poisson rate=0.5/s, is: 2s, within: 3% }
  - { level: poisson rate=0.8/s, is: 5s, within: 3% }
  - { level: poisson rate=0.9/s, is: 10s, within: 3% }
