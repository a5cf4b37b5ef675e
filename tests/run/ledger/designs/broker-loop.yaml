orrery: 1
title: Two brokers mirror each other
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=10/s, mix: { put: 100% }, calls: { east: { timeout: 1s } } }
  east: { kind: broker }
  west: { kind: broker }
  to-west: { kind: consumer, start_from: earliest, subscribes_to: east, publishes_to: west }
  to-east: { kind: consumer, start_from: earliest, subscribes_to: west, publishes_to: east }
faults:
  - { at: 1050ms, stop: user }
