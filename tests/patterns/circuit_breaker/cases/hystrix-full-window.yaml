orrery: 1
title: Two failing calls a second behind a Hystrix breaker
run_for: 60s
network: { preset: lan }
system:
  user: { kind: client, arrivals: constant rate=2/s, calls: { backend: { timeout: 1s, breaker: { like: hystrix } } } }
  backend: { kind: service, error_rate: 100% }
expect:
  - { invariants: all }
  - { event: breaker_opened, of: user, during: 10s..11s, is: 1 }
accept: [failed requests at user]
