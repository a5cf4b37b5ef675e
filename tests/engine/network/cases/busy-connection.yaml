orrery: 1
title: Busy connection with rare loss
run_for: 20s
network:
  zones: { a: {}, b: {} }
  links: [{ between: a <-> b, latency: 1ms, bandwidth: 1Gbit/s }]
  conditions: [{ link: user -> api, loss: 0.1% }]
system:
  user: { kind: client, on: a, arrivals: poisson rate=2000/s, request_size: 500B, calls: { api: { timeout: 1h } } }
  api: { kind: service, on: b, workers: 10000, service_time: 0ns }
story: Later messages reveal a loss within milliseconds. In ns-3 3.37, the p99 is 2.0 ms.
expect:
  - { metric: latency, of: user, stat: p99, at_least: 2ms }
  - { metric: latency, of: user, stat: p99, at_most: 5ms }
