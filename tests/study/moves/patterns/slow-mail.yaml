orrery: 1
title: Orders wait for their confirmation mails
run_for: 8s
call_defaults: { timeout: 2s }
system:
  user: { kind: client, arrivals: poisson rate=20/s, mix: { browse: 50%, order: 50% }, calls: { shop: { timeout: 500ms } } }
  shop:
    kind: service
    workers: 4
    calls: { adverts: {}, payments: {}, db: {}, mail: {} }
    handles:
      browse: { steps: [{ call: adverts, on_failure: ignore }] }
      order: { steps: [payments, { call: db, operation: put }, { call: mail, operation: send }] }
  adverts: { kind: service }
  payments: { kind: service, effects: true }
  db: { kind: database }
  mail: { kind: service, workers: 4, effects: true, handles: { send: { service_time: 20ms } } }
faults:
  - { during: 1s..4s, slow: mail, factor: 50 }
expect:
  - { metric: success_rate, of: user, at_least: 99% }
  - { metric: requests, of: mail, at_least: 60 }
