- term: circuit breaker
  definition: >-
    A wrapper around remote calls that tracks their outcomes and rejects further calls while too many fail or are slow.
    It has three states: closed, open and half-open.
  synonyms: [breaker, circuitbreaker]
  related: [circuit breaking]
  see: [call.breaker]
- term: closed
  definition: >-
    The normal state of a circuit breaker: calls pass through and their outcomes are recorded.
  synonyms: [closed state, closed circuit]
  see: [breaker_closed]
- term: open
  definition: >-
    The state in which a circuit breaker rejects every call without contacting the dependency.
  synonyms: [open state, open circuit]
  see: [breaker_opened, breaker-blocks]
- term: half-open
  definition: >-
    The state in which a circuit breaker allows a limited number of probe calls. Their outcomes decide whether it closes
    or reopens.
  synonyms: [half-open state, half-open circuit]
  see: [call.breaker.half_open_calls, half-open-permits]
- term: trip
  definition: >-
    The transition of a circuit breaker from closed to open.
  synonyms: [breaker trip]
  related: [tripping, tripped]
  see: [trips, time_to_trip, circuit-breaker/first-trip]
- term: false trip
  definition: >-
    A circuit breaker opening although its dependency is behaving normally, usually because a small sample contained
    several failures by chance.
  synonyms: [spurious trip, nuisance trip]
  see: [false_trips]
- term: probe call
  definition: >-
    A real request that a half-open circuit breaker allows in order to test whether the dependency has recovered.
  synonyms: [probe, trial call, trial request, test request]
  related: [permit]
  see: [call.breaker.half_open_calls]
- term: sliding window
  definition: >-
    The recent calls from which a circuit breaker computes its rates: the last N calls (count-based) or the calls of the
    last N seconds (time-based).
  synonyms: [rolling window]
  related: [count-based window, time-based window]
  see: [call.breaker.window.calls, call.breaker.window.time]
- term: failure rate threshold
  definition: >-
    The percentage of failed calls in the sliding window at which a circuit breaker opens. resilience4j calls it
    failureRateThreshold.
  synonyms: [failure threshold, error threshold]
  see: [call.breaker.failure_rate]
- term: slow-call rate
  definition: >-
    The percentage of calls in the sliding window that exceeded a duration threshold. It lets a circuit breaker open
    when a dependency is slow but returns no errors.
  related: [slow call, slow-call threshold]
  see: [call.breaker.slow_call, call.breaker.slow_rate]
- term: minimum number of calls
  definition: >-
    The sample size that a circuit breaker needs before it evaluates its thresholds. resilience4j calls it
    minimumNumberOfCalls.
  synonyms: [volume threshold]
  see: [call.breaker.min_calls, circuit-breaker/jumpy]
- term: open duration
  definition: >-
    The time for which a circuit breaker stays open before it allows probe calls.
  synonyms: [sleep window, reset timeout, cooldown, cool-down period]
  see: [call.breaker.wait_open]
- term: half-open timeout
  definition: >-
    A limit on how long a half-open circuit breaker waits for its probes. Without it, probes that never complete block
    all other calls.
  related: [hung probe, stuck breaker]
  see: [call.breaker.half_open_wait]
- term: late response
  definition: >-
    A response that arrives after the caller has changed state, for example after its circuit breaker has opened.
  synonyms: [late reply, delayed response]
- term: manual override
  definition: >-
    An admin command that forces a circuit breaker open, disables it or resets it, regardless of call outcomes.
  related: [forced open, force open, kill switch]
  see: [set-breaker]
- term: metrics-only
  definition: >-
    A mode in which a circuit breaker records outcomes but never opens, used to evaluate thresholds safely.
  synonyms: [metrics-only mode]
  see: [set-breaker]
- term: per-endpoint circuit breaker
  definition: >-
    A separate circuit breaker for each instance of a service, so that one failing instance can be avoided while the
    others receive traffic.
  synonyms: [per-host circuit breaker, per-instance circuit breaker]
  related: [breaker scope]
  see: [call.breaker.per]
- term: partial failure
  definition: >-
    A failure of some components of a system while the others continue to work.
  synonyms: [partial outage]
- term: flapping
  definition: >-
    Rapid alternation between healthy and failed states, in a service or in the mechanism that monitors it.
  related: [flap, intermittent failure]
- term: cascading failure
  definition: >-
    A failure that spreads to other components, typically because callers exhaust their threads or queues while waiting
    for a slow dependency.
  synonyms: [cascade, cascade failure]
  related: [failure propagation, chain reaction]
- term: fail fast
  definition: >-
    Returning an error immediately when a request is unlikely to succeed, instead of holding resources until a timeout.
  synonyms: [failing fast, fast failure]
  related: [short circuit]
  see: [shed_by_breaker]
- term: graceful degradation
  definition: >-
    Continuing to serve requests with reduced functionality or older data while a dependency is unavailable.
  related: [degraded mode, degraded response, degraded]
  see: [call.fallback, fallback_rate]
- term: dependency
  definition: >-
    A service that another service must call to handle a request.
  related: [downstream service, integration point, callee, dependency failure]
  see: [circuit-breaker/cascade]
- term: resilience
  definition: >-
    The ability of a system to keep serving requests during failures and to recover afterwards.
  synonyms: [resiliency]
  related: [stability pattern, reliability, self-healing]
  see: [call.breaker, call.bulkhead, call.timeout, circuit-breaker/cascade]
- term: resilience4j
  type: product
  definition: >-
    A Java fault-tolerance library. Orrery's circuit breaker follows its rules by default, and call policies cover its
    retry, bulkhead, rate limiter and time limiter.
  related: [Spring Cloud Circuit Breaker]
  see: [call.breaker, call.retry, call.bulkhead, call.rate_limit, circuit-breaker/first-trip]
- term: Hystrix
  type: product
  definition: >-
    Netflix's Java circuit breaker library. Setting breaker.like to hystrix selects the breaker rules of version 1.5.12.
  synonyms: [Netflix Hystrix]
  see: [call.breaker.like]
- term: Polly
  type: product
  definition: >-
    A .NET resilience library. Its exact rules are not modelled; the nearest equivalent is a breaker with a time-based
    window and one probe call.
  see: [call.breaker, call.retry]
- term: gobreaker
  type: product
  definition: >-
    A Go circuit breaker library. Its exact rules are not modelled, but it has the same three states as Orrery's
    breaker.
  see: [call.breaker]
- term: slowCallRateThreshold
  type: product-setting
  definition: >-
    resilience4j: percentage of slow calls that opens the breaker.
  see: [call.breaker.slow_rate]
- term: slowCallDurationThreshold
  type: product-setting
  definition: >-
    resilience4j: duration above which a call is slow.
  see: [call.breaker.slow_call]
- term: slidingWindowSize
  type: product-setting
  definition: >-
    resilience4j: window size, in calls or seconds according to slidingWindowType.
  related: [slidingWindowType]
  see: [call.breaker.window.calls, call.breaker.window.time]
- term: waitDurationInOpenState
  type: product-setting
  definition: >-
    resilience4j: time the breaker stays open.
  see: [call.breaker.wait_open]
- term: exponentialMaxWaitDurationInOpenState
  type: product-setting
  definition: >-
    resilience4j: cap on a growing open duration.
  see: [call.breaker.wait_open_cap, call.breaker.wait_open_factor]
- term: permittedNumberOfCallsInHalfOpenState
  type: product-setting
  definition: >-
    resilience4j: number of probe calls.
  see: [call.breaker.half_open_calls]
- term: maxWaitDurationInHalfOpenState
  type: product-setting
  definition: >-
    resilience4j: time limit on the half-open state.
  see: [call.breaker.half_open_wait]
- term: automaticTransitionFromOpenToHalfOpenEnabled
  type: product-setting
  definition: >-
    resilience4j: enter half-open on a timer instead of on the next call.
  see: [call.breaker.automatic]
- term: circuitBreaker.requestVolumeThreshold
  type: product-setting
  definition: >-
    Hystrix: calls required in the window before the breaker can open.
  synonyms: [requestVolumeThreshold]
  see: [call.breaker.min_calls]
- term: circuitBreaker.errorThresholdPercentage
  type: product-setting
  definition: >-
    Hystrix: percentage of failed calls that opens the breaker.
  synonyms: [errorThresholdPercentage]
  see: [call.breaker.failure_rate]
- term: circuitBreaker.sleepWindowInMilliseconds
  type: product-setting
  definition: >-
    Hystrix: time the breaker stays open.
  synonyms: [sleepWindowInMilliseconds]
  see: [call.breaker.wait_open]
- term: circuitBreaker.forceOpen
  type: product-setting
  definition: >-
    Hystrix: reject all calls regardless of their outcomes.
  synonyms: [forceOpen]
  see: [set-breaker]
- term: circuitBreaker.forceClosed
  type: product-setting
  definition: >-
    Hystrix: allow all calls; corresponds to metrics-only.
  synonyms: [forceClosed]
  see: [set-breaker]
- term: metrics.rollingStats.timeInMilliseconds
  type: product-setting
  definition: >-
    Hystrix: length of the sliding window.
  see: [call.breaker.window.time]
- term: metrics.healthSnapshot.intervalInMilliseconds
  type: product-setting
  definition: >-
    Hystrix: interval between evaluations of the failure rate.
  see: [call.breaker.snapshot]
- term: FailureRatio
  type: product-setting
  definition: >-
    Polly: fraction of failed calls that opens the breaker.
  see: [call.breaker.failure_rate]
- term: SamplingDuration
  type: product-setting
  definition: >-
    Polly: length of the sliding window.
  see: [call.breaker.window.time]
- term: MinimumThroughput
  type: product-setting
  definition: >-
    Polly: calls required in the window before the breaker can open.
  see: [call.breaker.min_calls]
- term: BreakDuration
  type: product-setting
  definition: >-
    Polly: time the breaker stays open.
  see: [call.breaker.wait_open]
- term: distributed circuit breaker
  type: not-modelled
  definition: >-
    A breaker whose state is shared by several processes. In Orrery each node has its own breakers, in memory.
  see: [call.breaker.per]
- term: exception classification
  definition: >-
    Rules for which failures a circuit breaker counts. `breaker.on` lists them, like Resilience4j's recordExceptions.
    Only the caller's own rejections can be ignored altogether; other unlisted failures count as successes.
  related: [recordExceptions, ignoreExceptions]
  see: [call.breaker.on]
- term: thread pool isolation
  definition: >-
    Running the calls to each dependency on a pool of their own, so that the caller can continue at a timeout. A call
    that ignores interrupts keeps its thread until it returns.
  related: [ThreadPoolBulkhead, coreSize]
  see: [call.bulkhead, call.execution.isolation.thread.interrupt_on_timeout, thread_blocked]
- term: semaphore isolation
  definition: >-
    Limiting concurrent calls with a counter, while each runs on its caller's thread. A timeout cannot free that thread.
  see: [call.execution.isolation.strategy, call.socket_timeout, thread_unblocked]
- term: BulkheadFullException
  type: product-setting
  definition: >-
    Resilience4j: the rejection of a call by a full bulkhead. A breaker around the bulkhead records it by default; to
    model that, add `local-rejection` to `breaker.on`.
  see: [call.breaker.on, call.bulkhead, shed_by_bulkhead]
