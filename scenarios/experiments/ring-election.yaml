orrery: 2
title: "Ring election: the number of messages depends on the order of the ids"
patterns: [leader-election]
terms: [ring election]
story: >
  All nodes of a Chang-Roberts ring election start at once. Each id travels until it meets a higher one, and the
  winner's announcement makes one more lap. The order of the ids around the ring decides the number of messages.
result: The election took {election_messages of node} messages.
run_for: 40ms
network: { preset: lan }

system:
  node: { kind: ring, count: 8, ids: random }

knobs:
  - { path: system.node.ids, label: Order of ids, values: [ascending, descending, random] }
  - { path: system.node.count, label: Nodes, values: [8, 16, 32] }

expect:
  - { invariants: all }
  - { metric: elections, of: node, is: 1 }

show: { layout: ring, slow_motion: [election_called, declared_leader] }
