experiment: 2
title: "Backoff with jitter: random delays reduce contention"
story: >
  Fifty clients update one row with optimistic locking and retry after each conflict. Exponential backoff alone keeps
  their retries synchronised. Jitter spreads the retries out and nearly halves the number of calls.
scenario: experiments/backoff
seeds: 1..1000
measures: [attempts of writer as number of calls, max latency of writer as completion time]
judged: false
source: >
  Model from Brooker, Exponential Backoff And Jitter, AWS Architecture Blog, 2015. The values are means of 100 runs of
  a separate implementation of that model, not numbers printed in the article
published:
  - { level: no-backoff, is: 690, within: 2% }
  - { level: exponential, is: 622, within: 2% }
  - { level: equal, is: 348, within: 2% }
  - { level: full, is: 332, within: 2% }
  - { level: decorrelated, is: 375, within: 2% }
  - { level: no-backoff, measure: completion time, is: 1140ms, within: 4% }
  - { level: exponential, measure: completion time, is: 36278ms, within: 4% }
  - { level: equal, measure: completion time, is: 4263ms, within: 4% }
  - { level: full, measure: completion time, is: 2805ms, within: 4% }
  - { level: decorrelated, measure: completion time, is: 2168ms, within: 4% }
