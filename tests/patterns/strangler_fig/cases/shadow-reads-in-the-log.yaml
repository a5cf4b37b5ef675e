# exactly-once took the control copy of a read and the user's own read for one request that is executed twice.
orrery: 1
title: Shadow traffic to a Raft group that reads through its log
run_for: 3s
system:
  user: { kind: client, arrivals: poisson rate=20/s, keys: uniform items=40, mix: { get: 50%, put: 50% }, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  migration: { kind: migration, facades: facade, plan: shadow }
  old: { kind: raft, reads: log }
  new: { kind: service, data: key-value }
expect:
  - { invariants: exactly-once }
accept: [failed requests at user]
