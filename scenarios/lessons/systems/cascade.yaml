orrery: 2
title: "Cascading failure: a hung reviews service occupies every worker of a shop"
patterns: [circuit-breaker]
story: >
  A shop has four workers and shows reviews on each page. If the call fails, it shows the page without them. From 2 s
  the reviews service hangs, and each call occupies a worker until its timeout.
run_for: 12s
network: { preset: lan }

system:
  visitor:
    kind: client
    arrivals: constant rate=10/s
    calls:
      shop: { timeout: 3s }
  shop:
    kind: service
    workers: 4
    service_time: 5ms
    queue: { limit: 2 }
    calls:
      reviews: { timeout: 1s, fallback: {} }
  reviews: { kind: service, workers: 100, service_time: 20ms }

faults:
  - { id: hang, during: 2s..12s, slow: reviews, factor: 1000 }

expect:
  - { invariants: all }

accept: [failed requests at visitor]
show: { layout: layers }
