orrery: 1
title: A cutover without a copy loses writes in both stores
run_for: 8s
system:
  client: { kind: client, arrivals: constant rate=30/s, keys: uniform items=50, mix: { get: 20%, add: 80% },
            calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
  old: { kind: service, data: key-value }
  new: { kind: service, data: key-value }
  migration: { kind: migration, facades: facade, plan: "50%, primary", interval: 4s }
  reconciler: { kind: reconciler, entities: 40, every: 200ms, repair: newer,
                calls: { old: { timeout: 300ms }, new: { timeout: 300ms } } }
faults:
  - { at: 3s, set-route: migration-1, route: new, state: primary }
