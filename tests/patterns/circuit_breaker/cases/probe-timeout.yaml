orrery: 1
title: "Circuit breaker: the probes of 42 breakers use up a worker"
story: >
  All 42 caches hang, and each probe holds one of two threads for 250 ms. With an open time of 2 s the probes need more
  than both threads. With 30 s and a probe timeout of 50 ms they need a few percent (Shopify Engineering, "Your Circuit
  Breaker is Misconfigured", 2020).
run_for: 160s
system:
  user: { kind: client, arrivals: poisson rate=40/s, calls: { worker: { timeout: 2s } } }
  worker:
    kind: service
    workers: 2
    service_time: 0ms
    queue: { limit: 20 }
    calls:
      cache:
        timeout: 250ms
        balance: ring-hash
        fallback: {}
        breaker: { per: endpoint, window: { calls: 3 }, failure_rate: 100%, wait_open: 2s, half_open_calls: 1 }
  cache: { kind: service, count: 42, workers: 4, service_time: exponential mean=2ms }
faults:
  - { at: 10s, pause: cache }
variants:
  - { id: incident, title: Open for 2 s }
  - { id: longer, title: Open for 30 s, set: { system.worker.calls.cache.breaker.wait_open: 30s } }
  - id: cure
    title: Open for 30 s, and probes time out after 50 ms
    set: { system.worker.calls.cache.breaker.wait_open: 30s, system.worker.calls.cache.breaker.half_open_timeout: 50ms }
expect:
  - { metric: utilization, of: worker, during: 70s..160s, at_least: 99%, variant: incident }
  # 42 probes of 250 ms, or of 50 ms, in each 30 s on two workers.
  - { metric: utilization, of: worker, during: 70s..160s, at_least: 15%, at_most: 19%, variant: longer }
  - { metric: utilization, of: worker, during: 70s..160s, at_least: 3%, at_most: 4%, variant: cure }
accept: [failed requests at user]
