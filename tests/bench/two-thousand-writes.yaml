orrery: 1
title: Two thousand writes a second, each relayed to a consumer
run_for: 20s
network: { preset: lan }
system:
  user: { kind: client, arrivals: poisson rate=2000/s, mix: { put: 100% }, calls: { db: { timeout: 1s } } }
  db: { kind: service, data: key-value, workers: 64 }
  relay: { kind: relay, subscribes_to: db, reads: capture, publishes_to: bus, service_time: 0ms }
  bus: { kind: broker, initial_delay: 0ms }
  mailer: { kind: consumer, subscribes_to: bus, start_from: earliest, service_time: 0ms }
expect:
  - { invariants: all }
