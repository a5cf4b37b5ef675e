orrery: 1
title: A ring of 10 and a Bully group of 10 send the published numbers of messages
run_for: 100ms
system:
  best: { kind: ring, count: 10, ids: ascending }
  worst: { kind: ring, count: 10, ids: descending }
  one-best: { kind: ring, count: 10, ids: descending, initiators: 1 }
  one-worst: { kind: ring, count: 10, ids: ascending, initiators: 1 }
  alone: { kind: ring }
  bully: { kind: bully, count: 10, initiators: 0 }
faults:
  - { at: 10ms, kill: bully-10, for: 10ms }
expect:
  - { invariants: all }
  # All nodes start: 2n - 1 and n (n + 1) / 2 messages (Chang and Roberts 1979), plus n for the announcement.
  - { metric: election_messages, of: best, is: 29 }
  - { metric: election_messages, of: worst, is: 65 }
  # One node starts: 2n if it has the highest id, and 3n - 1 if its predecessor has.
  - { metric: election_messages, of: one-best, is: 20 }
  - { metric: election_messages, of: one-worst, is: 29 }
  - { metric: elections, of: alone, is: 1 }
  # The highest id only announces itself: n - 1.
  - { metric: election_messages, of: bully, is: 9 }
