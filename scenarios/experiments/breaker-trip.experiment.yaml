experiment: 2
title: "Circuit breaker: the 50th failure in 100 calls opens it"
story: >
  A circuit breaker with resilience4j's defaults records 100 successful calls. The backend then fails every call until
  the breaker opens.
scenario: experiments/breaker-trip
seeds: 1..10
measures:
  - errors of backend as number of failures until the breaker opens
  - trips of caller as number of trips
source: >
  resilience4j's defaults: a failure rate threshold of 50% over a sliding window of 100 calls
published:
  - { stat: min, is: 50 }
  - { stat: max, is: 50 }
  - { measure: number of trips, stat: min, is: 1 }
  - { measure: number of trips, stat: max, is: 1 }
