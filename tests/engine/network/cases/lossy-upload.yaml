orrery: 1
title: Upload over a lossy link
run_for: 400s
network:
  zones: { a: {}, b: {} }
  links: [{ between: a <-> b, latency: 50ms, bandwidth: 1Gbit/s }]
  conditions: [{ link: user -> api, loss: 1% }]
system:
  user: { kind: client, on: a, arrivals: closed think=0ms, request_size: 10MB, calls: { api: { timeout: 1h } } }
  api: { kind: service, on: b, workers: 10000, service_time: 0ns }
story: The formula of Mathis et al. gives 56 s, and ns-3 3.37 gives 61 to 79 s.
variants:
  - { id: fabric }
  - { id: flow, set: { network.messages: flow } }
expect:
  - { metric: latency, of: user, stat: p50, at_least: 45s }
  - { metric: latency, of: user, stat: p50, at_most: 90s }
