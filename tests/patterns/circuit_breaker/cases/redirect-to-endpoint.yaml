# A redirected attempt passes the breaker of its new endpoint, and breaker-blocks did not count it as sent.
orrery: 1
title: Breakers per endpoint follow redirects
run_for: 2s
system:
  user:
    kind: client
    arrivals: poisson rate=20/s
    mix: { get: 50%, put: 50% }
    calls: { store: { timeout: 300ms, breaker: { per: endpoint } } }
  store: { kind: database, count: 2 }
expect:
  - { invariants: breaker-blocks }
  - { metric: redirects, of: user, at_least: 5 }
