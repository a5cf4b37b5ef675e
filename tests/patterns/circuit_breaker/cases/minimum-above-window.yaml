orrery: 1
title: A window of five calls opens at the fifth failure even if the minimum is ten
run_for: 12s
system:
  caller:
    kind: client
    arrivals: constant rate=1/s
    calls: { backend: { timeout: 500ms, breaker: { window: { calls: 5 }, min_calls: 10 } } }
  backend: { kind: service, error_rate: 100% }
expect:
  - { invariants: all }
  - { event: attempted, of: caller, is: 5 }
accept: [failed requests at caller]
