orrery: 1
title: Two topics forward to each other
run_for: 6s
system:
  user: { kind: client, arrivals: constant rate=10/s, mix: { put: 100% }, calls: { east: { timeout: 1s } } }
  east: { kind: topic }
  west: { kind: topic }
  to-west: { kind: subscriber, subscribes_to: east, calls: { west: { timeout: 1s } } }
  to-east: { kind: subscriber, subscribes_to: west, calls: { east: { timeout: 1s } } }
faults:
  - { at: 1050ms, stop: user }
