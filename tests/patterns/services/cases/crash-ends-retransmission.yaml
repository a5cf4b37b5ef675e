orrery: 1
title: A machine without power does not retransmit a write
run_for: 10s
system:
  user: { kind: client, arrivals: burst rate=1/s size=1 every=1s, mix: { put: 100% }, calls: { db: { timeout: 20s } } }
  db: { kind: database }
faults:
  - { during: 900ms..3s, loss: user -> db, probability: 100% }
  - { at: 1100ms, crash: user }
expect:
  - { event: write_committed, of: db, at_most: 0 }
