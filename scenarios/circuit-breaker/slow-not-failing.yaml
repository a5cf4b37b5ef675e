orrery: 2
title: "Slow-call rate: a circuit breaker opens on latency, without errors"
patterns: [circuit-breaker]
terms: [slow-call rate, fallback, graceful degradation, circuit breaker]
story: >
  The slow-call rate is the share of recent calls that exceed a time limit, here 150 ms. A circuit breaker, as in the
  resilience4j library, can open (block calls) when this rate is high. Clients (browser) call the shop service, whose
  breaker protects the search service. For 20 s, the search service is thirty times slower but returns no errors. A
  breaker that counts only failures stays closed. All the shop's threads wait for search, so the shop rejects most
  requests. A breaker that also counts slow calls opens when half of the recent calls are slow. The shop then responds
  quickly with a fallback, a default response. Offering reduced service instead of failing is called graceful
  degradation.
result: >
  While search was slow, {failures-only: success_rate of browser during slow-index} of the requests succeeded when the
  breaker counted only failures. When it also counted slow calls,
  {slow-calls-too: success_rate of browser during slow-index} succeeded (fallbacks included).
run_for: 50s
network: { preset: lan }

system:
  browser:
    kind: client
    count: 20
    arrivals: poisson rate=10/s
    calls:
      shop: { timeout: 10s }
  shop:
    kind: service
    workers: 20
    queue: { limit: 40 }
    service_time: exponential mean=2ms
    calls:
      search:
        timeout: 5s
        breaker: { per: target, window: { calls: 50 }, min_calls: 20, failure_rate: 50%, slow_call: 150ms, slow_rate: 50%, wait_open: 2s, half_open_calls: 5 }
        fallback: { answer: static }
  search:
    kind: service
    workers: 400                       # ample capacity: the service is slow, not overloaded
    service_time: lognormal median=20ms sigma=0.3

faults:
  - { id: slow-index, during: 10s..30s, slow: search, what: service, factor: 30 }

variants:
  - { id: failures-only, title: failure rate only, set: { system.shop.calls.search.breaker.slow_rate: 100%, system.shop.calls.search.breaker.slow_call: 10s } }
  - { id: slow-calls-too, title: failure and slow-call rates, set: {} }

knobs:
  - { path: system.shop.calls.search.breaker.slow_call, label: Slow-call threshold, range: 50ms..2s }
  - { path: system.shop.calls.search.breaker.wait_open, label: Open duration, range: 1s..10s }

expect:
  - { invariants: all }
  - { metric: success_rate, of: browser, during: 0s..10s, at_least: 99.9% }
  - { metric: success_rate, of: browser, during: 12s..30s, at_most: 40%, variant: failures-only }
  - { event: breaker_opened, of: shop, is: 0, variant: failures-only }
  - { metric: success_rate, of: browser, during: 12s..30s, at_least: 98%, variant: slow-calls-too }
  - { metric: fallback_rate, of: browser, during: 12s..30s, at_least: 90%, variant: slow-calls-too }
  - { event: breaker_opened, of: shop, during: 10s..12s, is: 1, variant: slow-calls-too }
  - { state: breaker, of: shop, is: closed, during: 34s..50s, variant: slow-calls-too }
  - { metric: full_answer_rate, of: browser, during: 36s..50s, at_least: 99.9% }
  - { metric: goodput, of: browser, during: 12s..30s, variant: slow-calls-too, at_least: 2.5 times failures-only }

show: { layout: layers, slow_motion: [fault, breaker_opened, breaker_closed] }
