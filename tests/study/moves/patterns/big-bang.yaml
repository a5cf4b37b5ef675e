orrery: 1
title: All users move to a broken service at once
run_for: 8s
system:
  user: { kind: client, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, calls: { legacy: { timeout: 500ms }, rewrite: { timeout: 500ms } } }
  rollout: { kind: migration, plan: primary, guards: { errors: 100%, requests: 10 } }
  legacy: { kind: service, workers: 4 }
  rewrite: { kind: service, workers: 4, error_rate: 40% }
expect:
  - { metric: success_rate, of: user, at_least: 98% }
