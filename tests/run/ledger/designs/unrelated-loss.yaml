orrery: 1
title: "One of two stores loses writes that were never acknowledged, and an unrelated store loses its disk"
run_for: 10s
system:
  user: { kind: client, arrivals: constant rate=20/s, keys: uniform items=10, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api: { kind: service, workers: 8, calls: { db: { timeout: 200ms }, index: { timeout: 200ms }, mail: { timeout: 200ms } } }
  db: { kind: service, data: key-value }
  index: { kind: service, data: key-value }
  mail: { kind: service }
  visitor: { kind: client, arrivals: constant rate=20/s, keys: increasing, mix: { put: 100% }, calls: { visits: { timeout: 1s } } }
  visits: { kind: service, data: key-value }
faults:
  - { at: 0s, outage: mail }
  - { at: 3s, stop: user }
  - { at: 6s, crash: index and visits, disk: lose, for: 1s }
expect:
  - { invariants: all }
