# The call from payments to database in circuit-breaker/cascade.
# - resilience4j nests policies in this order: retry, breaker, rate limiter, time limiter, bulkhead
# - @TimeLimiter needs a method that returns a CompletionStage or a reactive type; for a blocking call, set the timeout in the HTTP client
# - waitDuration is 13 ms instead of 12.5 ms: resilience4j uses whole milliseconds
# - full jitter samples from 0, but resilience4j's factor must be below 1, so 0.99 is used
resilience4j:
  circuitbreaker:
    instances:
      database:
        slidingWindowType: COUNT_BASED
        slidingWindowSize: 50
        minimumNumberOfCalls: 20
        failureRateThreshold: 50.0
        slowCallRateThreshold: 50.0
        slowCallDurationThreshold: 100ms
        waitDurationInOpenState: 5s
        permittedNumberOfCallsInHalfOpenState: 10
        maxWaitDurationInHalfOpenState: 0s
        automaticTransitionFromOpenToHalfOpenEnabled: false
  retry:
    instances:
      database:
        maxAttempts: 3
        waitDuration: 13ms
        enableExponentialBackoff: true
        exponentialBackoffMultiplier: 2.0
        exponentialMaxWaitDuration: 250ms
        enableRandomizedWait: true
        randomizedWaitFactor: 0.99
        ignoreExceptions:
          - io.github.resilience4j.circuitbreaker.CallNotPermittedException
  timelimiter:
    instances:
      database:
        timeoutDuration: 800ms
        cancelRunningFuture: true
