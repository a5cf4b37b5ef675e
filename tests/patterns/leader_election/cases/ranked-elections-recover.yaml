orrery: 1
title: Bully and the ring elect the highest running id after overlapping crashes and pauses
run_for: 12s
system:
  node: { kind: bully, count: 6 }
faults:
  - { at: 1s, crash: leader of node, for: 6s }
  - { at: 1.15s..1.4s, crash: 2 node, for: 3s }
  - { at: 8s, pause: leader of node, for: 1s }
variants:
  - { id: bully, title: Bully, set: {} }
  - { id: ring, title: Ring, set: { system.node.kind: ring, system.node.ids: random } }
expect:
  - { invariants: all }
  - { metric: leaderless_time, of: node, during: 10s..12s, is: 0s }
