orrery: 1
title: A restarted Cassandra node takes its stored peers for dead until they answer
run_for: 90s
system:
  user:
    kind: client
    count: 3
    arrivals: poisson rate=5/s
    mix: { get: 100% }
    calls: { store: { timeout: 12s, consistency: ALL, balance: own } }
  store: { kind: quorum-store, like: cassandra-4.1, count: 3 }
faults:
  - { at: 5s, kill: store-3 }
  - { during: 40s..45s, stop: store-1 }
expect:
  - { metric: unavailable_errors, of: store-1, during: 47s..60s, at_least: 30 }
  - { event: peer_marked_up, of: store-1, during: 45s..90s, is: 1 }
accept: [failed requests at user]
