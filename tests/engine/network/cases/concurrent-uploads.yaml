orrery: 1
title: Many uploads share a link
run_for: 400s
network:
  zones: { a: {}, b: {} }
  links: [{ between: a <-> b, latency: 1ms, bandwidth: 10Mbit/s }]
system:
  user: { kind: client, count: 1500, on: a, arrivals: closed think=10ms, request_size: 100kB,
          calls: { api: { timeout: 1h } } }
  api: { kind: service, on: b, workers: 10000, service_time: 0ns }
story: The link carries 12.5 uploads a second, so each of 1,500 takes 120 s.
expect:
  - { metric: latency, of: user, stat: p50, at_least: 119s }
  - { metric: latency, of: user, stat: p50, at_most: 121s }
