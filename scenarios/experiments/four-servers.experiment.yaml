experiment: 2
title: "M/M/c queue: waiting time with four workers at 90% utilization"
story: >
  Four workers share one queue. Requests arrive as a Poisson process, and service times are exponential with a mean of
  1 s. The response time is the waiting time plus the service time.
scenario: experiments/m-m-c
set: { run_for: 282000s }
seeds: 1..16
measures:
  - mean latency of user during 2000s..282000s as response time
  - waited of server during 2000s..282000s per requests of server during 2000s..282000s as probability of waiting
judged: false
source: >
  Queueing theory: the Erlang C formula for M/M/4 at a utilization of 0.9
published:
  - { is: 2.969s, within: 59ms }  # 3% of the waiting time
  - { measure: probability of waiting, is: 0.7878, within: 3% }
