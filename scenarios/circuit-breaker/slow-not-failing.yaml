orrery: 1
title: Nothing fails, everything is slow
patterns: [circuit-breaker]
story: >
  The search index answers every call, and for twenty seconds it takes thirty times as long. No call fails, so that a breaker that
  counts failures alone sees nothing, while every worker of the shop waits and its queue turns most people away. A breaker that also counts slow calls opens after its
  window has filled with them, answers from the fallback, and looks again every two seconds.
result: >
  While the index was slow, {failures-only: success_rate of browser during slow-index} of the requests were served where the
  breaker counted failures alone, {slow-calls-too: success_rate of browser during slow-index} of them where it counted slow calls
  too.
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
    workers: 400                       # it could bear the load: it is only slow
    service_time: lognormal median=20ms sigma=0.3

faults:
  - { id: slow-index, during: 10s..30s, slow: search, what: service, factor: 30 }

variants:
  - { id: failures-only, title: counts failures alone, set: { system.shop.calls.search.breaker.slow_rate: 100%, system.shop.calls.search.breaker.slow_call: 10s } }
  - { id: slow-calls-too, title: counts slow calls too, set: {} }

knobs:
  - { path: system.shop.calls.search.breaker.slow_call, label: A call is slow after, range: 50ms..2s }
  - { path: system.shop.calls.search.breaker.wait_open, label: Breaker stays open for, range: 1s..10s }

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
