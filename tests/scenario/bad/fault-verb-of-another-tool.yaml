orrery: 1
title: A mistake
run_for: 10s
system: { server: { kind: raft, count: 3 } }
faults:
  - { id: lags, at: 2s, latency: server <-> server }
