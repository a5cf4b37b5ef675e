orrery: 1
title: A service ignores the failure of its second write
run_for: 10s
system:
  user: { kind: client, arrivals: constant rate=20/s, keys: increasing, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api:
    kind: service
    workers: 16
    calls: { db: { timeout: 200ms }, index: { timeout: 200ms } }
    handles:
      put: { steps: [db, { call: index, on_failure: ignore }] }
  db: { kind: database }
  index: { kind: service, data: key-value }
faults:
  - { at: 9s, stop: user }
variants:
  - { id: flawed, set: { faults.down: { at: 3s, outage: index, for: 4s } } }
  - { id: correct }
expect:
  - { invariants: all }
