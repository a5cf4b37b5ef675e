orrery: 1
title: The side effects of user requests in the legacy system are not those of shadow requests
run_for: 1s
system:
  user: { kind: client, arrivals: poisson rate=40/s, mix: { get: 100% }, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, shadow: { control: 0% }, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  migration: { kind: migration, plan: 'shadow, primary', interval: 200ms }
  old: { kind: service, workers: 8, effects: true, calls: { stock: { timeout: 100ms }, mailer: { timeout: 100ms } } }
  new: { kind: service, workers: 8 }
  stock: { kind: service, workers: 8 }
  mailer: { kind: service, workers: 8, effects: true }
expect:
  - { invariants: all }
  - { metric: shadow_requests, of: facade, at_least: 10 }
