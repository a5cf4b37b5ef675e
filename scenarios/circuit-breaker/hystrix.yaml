orrery: 2
title: "Hystrix: a bulkhead and a fallback keep a page online"
patterns: [circuit-breaker]
terms: [Hystrix, bulkhead, fallback, circuit breaker, thread pool]
story: >
  Netflix's Hystrix library wraps each call in a timeout, a bulkhead, a circuit breaker and a fallback. Clients
  (viewer) load a home page from a service (home), which calls a recommendation service. From 5 s to 20 s that service
  is 200 times slower. With only a timeout, waiting calls fill the thread pool of the home service, and most pages
  fail. A bulkhead allows only ten concurrent calls, so the other threads stay free, and the fallback fills in a
  default list. The circuit breaker then opens and stops calling the slow service, except for one probe every five
  seconds. All limits are Hystrix's defaults. Calls run on separate threads, which a timeout interrupts.
result: >
  While recommendations were slow, {timeout-only: success_rate of viewer during slow-service} of the pages loaded with
  only a timeout, and {hystrix: success_rate of viewer during slow-service} of them with Hystrix. From 11 s to 20 s,
  p99 latency was {bulkhead: p99 latency of viewer during 11s..20s} without the breaker and
  {hystrix: p99 latency of viewer during 11s..20s} with it.
run_for: 30s
network: { preset: lan }

system:
  viewer:
    kind: client
    count: 4
    arrivals: poisson rate=40/s
    calls:
      home: { timeout: 2s }
  home:
    kind: service
    workers: 40
    queue: { limit: 20 }
    service_time: 2ms
    calls:
      recommendations:
        timeout: 1s                    # execution.isolation.thread.timeoutInMilliseconds
        bulkhead: { max_concurrent: 10, max_pending: 0 }   # the thread pool: coreSize 10, and no queue
        breaker: { like: hystrix }     # opens at 50% errors among at least 20 calls in 10 s; sleeps for 5 s
        fallback: { answer: static }   # getFallback()
  recommendations:
    kind: service
    workers: 200
    service_time: uniform 8ms..12ms

faults:
  - { id: slow-service, during: 5s..20s, slow: recommendations, what: service, factor: 200 }

variants:
  - id: timeout-only
    title: Timeout only
    set:
      system.home.calls.recommendations.bulkhead: none
      system.home.calls.recommendations.breaker: none
      system.home.calls.recommendations.fallback: none
  - { id: bulkhead, title: Bulkhead and fallback, set: { system.home.calls.recommendations.breaker: none } }
  - { id: hystrix, title: Hystrix, set: {} }

knobs:
  - { path: system.home.calls.recommendations.bulkhead.max_concurrent, label: Bulkhead size, values: [10, 30, 40] }
  - { path: system.home.calls.recommendations.breaker.wait_open, label: Sleep window, values: [1s, 5s, 15s] }
  - { path: system.home.calls.recommendations.execution.isolation.strategy, label: Isolation, values: [THREAD, SEMAPHORE] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: viewer, during: 6s..20s, at_most: 10%, variant: timeout-only }
  - { metric: success_rate, of: viewer, is: 100%, variant: bulkhead }
  - { metric: success_rate, of: viewer, is: 100%, variant: hystrix }
  - { metric: shed_by_bulkhead, of: home, at_least: 300, variant: hystrix }
  - { event: breaker_opened, of: home, after: slow-service, within: 6.1s, variant: hystrix }
  - { metric: latency, stat: p99, of: viewer, during: 11s..20s, at_least: 900ms, variant: bulkhead }
  - { metric: requests, of: recommendations, during: 12s..20s, at_most: 2, variant: hystrix }
  - { metric: full_answer_rate, of: viewer, during: 27s..30s, at_least: 99% }

show: { layout: layers, slow_motion: [fault, breaker_opened, breaker_closed] }
