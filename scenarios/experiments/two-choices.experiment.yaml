experiment: 2
title: "Power of two choices: picking the shorter queue cuts latency"
story: >
  A client balances requests across 500 servers at 90% utilization. It picks either one server at random, or the less
  loaded of two random servers.
scenario: experiments/supermarket
set: { run_for: 4000s }
seeds: 1..4
measures: [mean latency of user during 2000s..4000s as response time]
judged: false
source: >
  Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, 2001
published:
  - { level: random, is: 10s, within: 3% }
  - { level: two-choices, is: 2.614s, within: 3% }
