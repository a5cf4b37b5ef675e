orrery: 1
title: "A deadline ends the calls downstream, and a timeout does not"
run_for: 10s
system:
  app: { kind: client, arrivals: constant rate=1/s, calls: { proxy: { timeout: 1s } } }
  proxy: { kind: ambassador, calls: { payout: { timeout: 5s } } }
  payout: { kind: service, workers: 100, service_time: 1500ms, calls: { bank: { timeout: 10s } } }
  bank: { kind: service, effects: true }
variants:
  - { id: timeout }
  - { id: deadline, set: { system.app.calls.proxy.deadline: 1s } }
  - { id: long-deadline, set: { system.app.calls.proxy.deadline: 2s } }
  - { id: propagated, set: { system.app.calls.proxy.propagate_deadline: true } }
  - { id: withheld, set: { system.app.calls.proxy.deadline: 1s, system.proxy.calls.payout.propagate_deadline: false } }
expect:
  - { metric: effects, of: bank, at_least: 8, variant: timeout }
  - { metric: abandoned_work, of: payout, at_least: 8, variant: timeout }
  - { metric: effects, of: bank, is: 0, variant: deadline }
  - { metric: effects, of: bank, at_least: 8, variant: long-deadline }
  - { metric: effects, of: bank, is: 0, variant: propagated }
  - { metric: effects, of: bank, at_least: 8, variant: withheld }
accept: [failed requests at app]
