orrery: 2
title: "Rate limiting: a token bucket contains a noisy neighbour"
patterns: [circuit-breaker, overload]
terms: [rate limiting, token bucket, noisy neighbour]
story: >
  Rate limiting, as in resilience4j or the Envoy proxy, caps the requests that one caller sends. Customers (user) and
  a reporting job (report) share a service (api) that can handle 400 requests per second. From 4 s to 12 s the job
  sends twelve times its usual load. Without a limit it is a noisy neighbour: it fills the service's queue, and
  customers' requests are slow or rejected. With a token bucket, each of the job's requests takes a token, and tokens
  refill at 100 per second. The job's excess requests fail before they are sent, and customers are unaffected.
result: >
  During the surge, {unlimited: success_rate of user during surge} of the customers' requests succeeded without a
  limit, and {limited: success_rate of user during surge} of them with one. Their p99 latency was
  {unlimited: p99 latency of user during surge} and {limited: p99 latency of user during surge}. The limiter rejected
  {limited: shed_by_rate_limit of report} of the job's requests.
run_for: 15s
network: { preset: lan }

system:
  user:
    kind: client
    count: 3
    arrivals: poisson rate=50/s
    calls:
      api: { timeout: 1s }
  report:
    kind: client
    arrivals: poisson rate=50/s
    calls:
      api:
        timeout: 1s
        rate_limit: token-bucket rate=100/s burst=20
  api:
    kind: service
    workers: 4
    queue: { limit: 100 }
    service_time: 10ms

faults:
  - { id: surge, during: 4s..12s, overload: report, factor: 12 }

variants:
  - { id: unlimited, title: No limit, set: { system.report.calls.api.rate_limit: none } }
  - { id: limited, title: Token bucket, set: {} }

knobs:
  - path: system.report.calls.api.rate_limit
    label: Rate limit
    values: [token-bucket rate=100/s burst=20, token-bucket rate=300/s burst=20, cycles limit=100 every=1s wait=0ms]

expect:
  - { metric: success_rate, of: user, during: 5s..12s, at_most: 65%, variant: unlimited }
  - { metric: success_rate, of: user, is: 100%, variant: limited }
  - { metric: latency, stat: p99, of: user, during: 4s..12s, at_most: 0.3 times unlimited, variant: limited }
  - { metric: call_attempts, of: report, during: 4s..12s, at_least: 795, at_most: 820, variant: limited }
  - { metric: shed_by_rate_limit, of: report, during: 0s..4s, is: 0 }
accept: [failed requests at report]

show: { layout: layers }
