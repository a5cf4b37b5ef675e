orrery: 1
title: A stopping leader transfers leadership, so no request fails
run_for: 5s
system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=50/s
    keys: uniform items=10
    mix: { get: 30%, deposit: 70% }
    value: 10
    calls: { store: { timeout: 100ms, deadline: 200ms, balance: leader, retry: { max_attempts: 20, backoff: 5ms..20ms } } }
  store: { kind: raft, count: 3, data: accounts, election_timeout: 500ms..800ms, deduplicate: true }
faults:
  - { id: stop, at: 3s, stop: leader of store, for: 1s }
expect:
  - { invariants: all }
  - { event: became_leader, of: any store, after: stop, within: 50ms }
  - { metric: success_rate, of: user, during: 2500ms..4500ms, at_least: 100% }
accept: [failed requests at user]
