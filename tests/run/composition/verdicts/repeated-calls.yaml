orrery: 1
title: Intended repeated calls are not duplicate effects
run_for: 6s
system:
  user: { kind: client, arrivals: poisson rate=25/s, calls: { shop: { timeout: 500ms } } }
  shop: { kind: service, workers: 8, calls: { mail: { timeout: 100ms, times: 3 } } }
  mail: { kind: service, workers: 8, effects: true }
expect:
  - { invariants: all }
  - { metric: effects, of: mail, at_least: 300 }
  - { metric: double_effects, of: mail, is: 0 }
