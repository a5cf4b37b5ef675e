orrery: 2
title: A cutover's fence passes a service with handlers, and causes none of their other calls
run_for: 4s
system:
  user:
    kind: client
    arrivals: constant rate=50/s
    keys: uniform items=20
    mix: { get: 100% }
    calls: { facade: { timeout: 1s } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  capture: { kind: change-capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  migration: { kind: migration, plan: primary, interval: 200ms, guards: { good: 2, requests: 5 } }
  old:
    kind: service
    workers: 8
    calls: { ledger: { timeout: 200ms }, mail: { timeout: 200ms } }
    handles: { get: { steps: [ledger] }, deposit: { steps: [ledger, mail] } }
  ledger: { kind: database, data: accounts }
  mail: { kind: service, service_time: 1ms }
  new: { kind: service, data: accounts, workers: 8, service_time: 1ms }
expect:
  - { event: in_sync_confirmed, of: capture, at_least: 1 }
  - { metric: requests, of: mail, is: 0 }
  - { invariants: all }
