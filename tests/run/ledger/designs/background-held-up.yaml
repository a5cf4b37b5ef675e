orrery: 1
title: A paused store holds up the background steps of an API
run_for: 5s
system:
  user: { kind: client, arrivals: constant rate=20/s, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api:
    kind: service
    calls: { db: { timeout: 1min } }
    handles: { put: { steps: [{ call: db, wait: false }] } }
  db: { kind: database }
faults:
  - { at: 2s, pause: db }
