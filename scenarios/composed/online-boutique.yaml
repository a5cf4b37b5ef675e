# The calls follow the frontend and checkout services of GoogleCloudPlatform/microservices-demo. Service times and worker
# counts are assumptions, not measurements.
orrery: 2
title: "Online Boutique: without a bulkhead, slow ads take the checkout down"
patterns: [bulkhead]
terms: [bulkhead]
story: >
  Online Boutique is Google's demonstration shop. Its frontend serves two operations from one pool of workers. A home
  page lists the products, reads the cart, converts each price and asks for an ad, whose failure is ignored. A checkout
  prices the cart, charges the card, ships, empties the cart and sends a mail. At 8 s the ad service becomes slow. Home
  pages then hold every worker of the frontend, and buyers fail although a checkout needs no ad. A bulkhead on the call
  to the ad service leaves workers for them.
result: >
  While ads were slow, {shared: success_rate of buyer during 12s..18s} of the checkouts succeeded with shared workers,
  and {bulkhead: success_rate of buyer during 12s..18s} with a bulkhead.
run_for: 20s

system:
  visitor: { kind: client, operation: home, arrivals: poisson rate=50/s, calls: { frontend: { timeout: 2s } } }
  buyer: { kind: client, operation: order, arrivals: poisson rate=10/s, calls: { frontend: { timeout: 2s } } }
  frontend:
    kind: service
    workers: 24
    calls:
      catalog: { timeout: 500ms }
      cart: { timeout: 500ms }
      currency: { timeout: 500ms }
      ads: { timeout: 1500ms }
      checkout: { timeout: 1500ms }
      recommendation: { timeout: 500ms }
    handles:
      home:
        service_time: 2ms
        steps:
          - currency
          - catalog
          - { call: cart, operation: get }
          - { call: currency, times: 9 }
          - { call: ads, on_failure: ignore }
      order:
        service_time: 1ms
        steps: [checkout, { call: recommendation, on_failure: ignore }, currency]
  checkout:
    kind: service
    workers: 16
    service_time: 1ms
    calls:
      cart: { timeout: 500ms }
      catalog: { timeout: 500ms }
      currency: { timeout: 500ms }
      shipping: { timeout: 500ms }
      payment: { timeout: 500ms, idempotent: false }
      email: { timeout: 500ms }
    handles:
      order:
        steps:
          - { call: cart, operation: get }
          - { steps: [catalog, currency], times: 1..5 }
          - { call: shipping, operation: quote }
          - currency
          - payment
          - { call: shipping, operation: ship }
          - { call: cart, operation: delete, on_failure: ignore }
          - { call: email, on_failure: ignore }
  recommendation: { kind: service, workers: 10, service_time: 2ms, calls: { catalog: { timeout: 500ms } } }
  cart: { kind: service, workers: 16, service_time: 1ms, calls: { redis: { timeout: 200ms } } }
  redis: { kind: service, data: key-value, service_time: 100us, disk: { sync: 0ms } }
  catalog: { kind: service, workers: 4, service_time: exponential mean=1ms }
  currency: { kind: service, workers: 1, service_time: exponential mean=500us }
  shipping: { kind: service, workers: 4, service_time: 1ms }
  payment: { kind: service, workers: 4, service_time: lognormal median=20ms sigma=0.5, effects: true }
  email: { kind: service, workers: 4, service_time: 10ms, effects: true }
  ads: { kind: service, workers: 100, service_time: 3ms }

faults:
  - { id: slow-ads, at: 8s, slow: ads, factor: 400 }

variants:
  - { id: shared, title: All calls share the frontend's workers }
  - id: bulkhead
    title: At most 8 calls to the ad service
    set: { system.frontend.calls.ads.bulkhead: { max_concurrent: 8, max_pending: 0 } }

expect:
  - { invariants: all }
  - { metric: success_rate, of: buyer, during: 0s..8s, at_least: 99% }
  - { metric: success_rate, of: buyer, during: 12s..18s, at_most: 30%, variant: shared }
  - { metric: success_rate, of: buyer, during: 12s..18s, at_least: 99%, variant: bulkhead }
accept: [failed requests at buyer, failed requests at visitor]
