# A redirect left a second hedge timer running, which fired after the call had ended.
orrery: 1
title: A hedged call follows a redirect
run_for: 2s
system:
  user:
    kind: client
    arrivals: poisson rate=20/s
    mix: { get: 50%, put: 50% }
    calls: { store: { timeout: 300ms, hedge: { delay: 20ms, max: 2 } } }
  store: { kind: raft, count: 3, deduplicate: true }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 1s..2s, at_least: 99% }
accept: [failed requests at user]
