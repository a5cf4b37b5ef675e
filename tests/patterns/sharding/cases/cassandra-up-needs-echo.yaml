orrery: 1
title: A Cassandra node marks a peer up only after a direct echo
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
  - { during: 5s..40s, kill: store-3 }
  - { at: 35s, partition: store-1 <-> store-3 }
expect:
  - { metric: unavailable_errors, of: store-1, during: 50s..90s, at_least: 100 }
  - { metric: unavailable_errors, of: store-2, during: 41s..90s, is: 0 }
accept: [failed requests at user]
