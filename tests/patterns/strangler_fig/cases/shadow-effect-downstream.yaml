orrery: 1
title: A shadow request has a side effect two calls behind the facade
run_for: 1s
system:
  user: { kind: client, arrivals: poisson rate=40/s, mix: { get: 100% }, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, calls: { old: { timeout: 400ms }, proxy: { timeout: 400ms } } }
  migration: { kind: migration, plan: 'shadow, primary', interval: 200ms }
  old: { kind: service, workers: 8 }
  proxy: { kind: ambassador, calls: { new: { timeout: 300ms } } }
  new: { kind: service, workers: 8, calls: { stock: { timeout: 100ms }, mailer: { timeout: 100ms } } }
  stock: { kind: service, workers: 8 }
  mailer: { kind: service, workers: 8, effects: true }
expect:
  - { invariants: shadow-without-side-effects, is: violated }
