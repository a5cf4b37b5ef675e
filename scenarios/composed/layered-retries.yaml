orrery: 2
title: "Retry amplification: three layers turn one request into 64"
patterns: [retry]
terms: [retry amplification]
story: >
  Retry amplification, described in Google's Site Reliability Engineering book, occurs when several layers of a call
  chain retry independently. One request from the client (user) passes through three services (shop, orders, stock) to
  a database that fails every request. Each service makes four attempts per request it receives, so the database
  receives 4 x 4 x 4 = 64 requests. Compare the one-layer variant, in which only the service that calls the database
  retries.
result: >
  The database received {every-layer: requests of database} requests with retries in every layer, and
  {one-layer: requests of database} with retries in the last layer only.
run_for: 15s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: constant rate=0.1/s
    calls:
      shop: { timeout: 20s }
  shop:
    kind: service
    service_time: 1ms
    calls:
      orders: { timeout: 10s, retry: { max_attempts: 4, backoff: 1ms..1ms, jitter: none } }
  orders:
    kind: service
    service_time: 1ms
    calls:
      stock: { timeout: 10s, retry: { max_attempts: 4, backoff: 1ms..1ms, jitter: none } }
  stock:
    kind: service
    service_time: 1ms
    calls:
      database: { timeout: 10s, retry: { max_attempts: 4, backoff: 1ms..1ms, jitter: none } }
  database:
    kind: service
    service_time: 1ms
    error_rate: 100%

variants:
  - { id: every-layer, title: Retries in every layer, set: {} }
  - id: one-layer
    title: Retries in the last layer only
    set: { system.shop.calls.orders.retry: none, system.orders.calls.stock.retry: none }

expect:
  - { metric: call_attempts, of: shop, is: 4, variant: every-layer }
  - { metric: call_attempts, of: orders, is: 16, variant: every-layer }
  - { metric: requests, of: database, is: 64, variant: every-layer }
  - { metric: requests, of: database, is: 4, variant: one-layer }
  - { metric: requests, of: database, variant: every-layer, at_least: 16 times one-layer, at_most: 16 times one-layer }
accept: [failed requests at user]
