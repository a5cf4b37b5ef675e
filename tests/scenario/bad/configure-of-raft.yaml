orrery: 1
title: A test
run_for: 10s
system:
  app: { kind: client, count: 2, mix: { get: 100% }, calls: { ambassador: { timeout: 1s, balance: own } } }
  backend: { kind: raft, count: 3 }
  ambassador: { kind: ambassador, count: 2, beside: app, calls: { backend: { timeout: 1s, deadline: 2s } } }
faults:
  - { at: 1s, configure: backend, set: { calls.backend.timeout: 1s } }
