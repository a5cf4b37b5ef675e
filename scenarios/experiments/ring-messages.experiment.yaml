experiment: 2
title: "Chang-Roberts ring election: messages in the best, average and worst case"
story: >
  All nodes of a ring start an election at once. The levels are the order of the ids along the ring and the number of
  nodes, n. Every count includes the n messages that announce the winner.
scenario: experiments/ring-election
vary:
  - system.node.ids: [ascending, random, descending]
  - system.node.count: [8, 32]
seeds: 1..100
measures: [election_messages of node as messages]
source: >
  Chang and Roberts, Communications of the ACM 22(5), 1979: 2n - 1 messages in the best case, n (1 + 1/2 + ... + 1/n) on
  average and n (n + 1) / 2 in the worst case, plus n here for the announcement
published:
  - { level: "ids ascending, count 8", is: 23, within: 0 }
  - { level: "ids ascending, count 32", is: 95, within: 0 }
  - { level: "ids random, count 8", is: 29.743, within: 3% }
  - { level: "ids random, count 32", is: 161.872, within: 3% }
  - { level: "ids descending, count 8", is: 44, within: 0 }
  - { level: "ids descending, count 32", is: 560, within: 0 }
