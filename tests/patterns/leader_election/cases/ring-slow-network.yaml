orrery: 1
title: Late acknowledgements and duplicates do not multiply the messages of a ring
run_for: 12s
system:
  node: { kind: ring, count: 8 }
faults:
  - { at: 1s, delay: node <-> node, by: 60ms, for: 3s }
  - { at: 1s, duplicate: node <-> node, probability: 50%, for: 3s }
  - { at: 1.5s, crash: leader of node, for: 1s }
expect:
  - { invariants: highest-id-wins }
  - { metric: election_messages, of: node, at_most: 10000 }
  - { state: role, of: node-8, during: 6s..12s, is: leader }
