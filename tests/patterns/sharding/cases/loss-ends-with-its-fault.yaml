# Retransmissions after the end of a loss fault were still lost, and a replica set stayed without a leader.
orrery: 1
title: A replica set elects a leader once message loss ends
run_for: 7s
system:
  directory: { kind: shard-directory, shards: shard, chunks: 4, items: 0 }
  shard: { kind: replica-shard, count: 3, directory: directory }
faults:
  - { at: 1s, loss: shard <-> shard, probability: 100%, for: 1s }
expect:
  - { invariants: election-liveness }
  - { state: role, of: any shard, during: 5s..7s, is: leader }
