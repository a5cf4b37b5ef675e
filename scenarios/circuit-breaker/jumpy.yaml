orrery: 2
title: "False trips: a small sliding window opens the breaker by chance"
patterns: [circuit-breaker]
terms: [false trip, sliding window, error rate]
story: >
  A false trip occurs when a circuit breaker, such as the resilience4j library's, opens (blocks calls) although its
  dependency is behaving normally. Clients (user) call the shop service, whose breaker protects the recommendations
  service. That service has a steady error rate of 20%. The breaker opens if 50% of the most recent calls, its sliding
  window, have failed. A window of ten calls often contains five failures by chance. Each time, the breaker blocks all
  calls for five seconds. A window of 100 calls estimates the error rate more accurately, and the breaker stays
  closed.
result: >
  With a steady error rate, {window-of-ten: success_rate of user} of the requests succeeded with the small window and
  {window-of-hundred: success_rate of user} with the large window.
run_for: 120s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=50/s
    calls:
      shop: { timeout: 1s }
  shop:
    kind: service
    workers: 50
    service_time: 1ms
    hold_worker: false
    calls:
      recommendations:
        timeout: 500ms
        breaker: { window: { calls: 10 }, min_calls: 10, failure_rate: 50%, wait_open: 5s, half_open_calls: 5 }
  recommendations:
    kind: service
    workers: 10
    service_time: exponential mean=10ms
    error_rate: 20%

variants:
  - { id: window-of-ten, title: Window of 10 calls, set: {} }
  - { id: window-of-hundred, title: Window of 100 calls, set: { system.shop.calls.recommendations.breaker.window.calls: 100, system.shop.calls.recommendations.breaker.min_calls: 100 } }

knobs:
  - { path: system.shop.calls.recommendations.breaker.failure_rate, label: Failure rate threshold, range: 30%..80% }
  - { path: system.recommendations.error_rate, label: Backend error rate, values: [5%, 20%, 40%] }

expect:
  - { invariants: all }
  - { event: breaker_opened, of: shop, at_least: 3, variant: window-of-ten }
  - { metric: success_rate, of: user, at_most: 70%, variant: window-of-ten }
  - { event: breaker_opened, of: shop, is: 0, variant: window-of-hundred }
  - { metric: success_rate, of: user, at_least: 76%, variant: window-of-hundred }
  - { metric: goodput, of: user, variant: window-of-hundred, at_least: 1.1 times window-of-ten }

show: { layout: layers, slow_motion: [breaker_opened] }
