experiment: 2
title: "Half-open circuit breaker: failed probe calls reopen it"
story: >
  A half-open circuit breaker sends ten probe calls and reopens if at least five fail. The backend fails 30% of calls,
  which is below that threshold, but some breakers reopen by chance.
scenario: experiments/half-open
seeds: 1..100
measures: [reopening_rate of caller as probability of reopening]
judged: false
source: >
  Binomial distribution: P(X >= 5) for 10 calls that each fail with probability 0.3
published:
  - { is: 15.03%, within: 1% }
