# A later read must not declare an earlier one answered while it is in flight, or Raft skips it as a duplicate.
orrery: 1
title: A reconciler's reads reach a Raft store out of order
run_for: 3s
system:
  user: { kind: client, arrivals: poisson rate=5/s, keys: uniform items=40, mix: { get: 50%, put: 50% }, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, calls: { old: { timeout: 300ms, balance: leader }, new: { timeout: 300ms } } }
  old: { kind: raft, count: 3, reads: log }
  new: { kind: service, data: key-value }
  migration: { kind: migration, facades: facade, plan: "shadow" }
  reconciler: { kind: reconciler, entities: 40, every: 10ms, repair: nothing, calls: { old: { timeout: 300ms, balance: leader }, new: { timeout: 300ms } } }
faults:
  - { during: 1s..2s, delay: reconciler -> old, by: 100ms }
  - { at: 1500ms, crash: leader of old, for: 300ms }
expect:
  - { invariants: exactly-once }
accept: [failed requests at user]
