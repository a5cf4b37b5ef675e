orrery: 1
title: One of three instances is down
run_for: 5s
system:
  user: { kind: client, arrivals: poisson rate=40/s, calls: { web: { timeout: 1s } } }
  web: { kind: service, count: 2, workers: 16, calls: { api: { timeout: 500ms, balance: random } } }
  api: { kind: service, count: 3, workers: 4 }
faults:
  - { at: 1s, crash: api-2 }
knobs:
  - { path: system.web.calls.api.timeout, label: Timeout, values: [200ms, 500ms] }
expect:
  - { metric: success_rate, of: user, at_least: 99% }
