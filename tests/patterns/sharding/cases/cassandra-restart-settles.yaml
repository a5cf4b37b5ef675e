orrery: 1
title: A restarted Cassandra node rejects nothing while its first echoes are under way
run_for: 5s
system:
  user: { kind: client, count: 3, on: [us-east], arrivals: constant rate=100/s, mix: { get: 100% }, calls: { store: { timeout: 2s, consistency: ALL, balance: own } } }
  store: { kind: quorum-store, like: cassandra-4.1, count: 3, on: [us-east, eu-west] }
network: { preset: wan, regions: [us-east, eu-west] }
faults:
  - { during: 1s..2s, kill: store-1 }
expect:
  - { event: peer_marked_up, of: store-1, during: 2.05s..3s, is: 1 }
  - { metric: unavailable_errors, of: store-1, is: 0 }
accept: [failed requests at user]
