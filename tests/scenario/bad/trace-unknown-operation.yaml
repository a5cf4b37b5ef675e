orrery: 1
title: A mistake
run_for: 10s
system:
  user: { kind: client, arrivals: trace file=trace-unknown-operation.csv, calls: { store: { timeout: 1s } } }
  store: { kind: service, data: key-value }
