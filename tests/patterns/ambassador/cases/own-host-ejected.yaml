# The call was rejected in the name of a circuit breaker that it did not have.
orrery: 1
title: A caller's own host is ejected while another is eligible
run_for: 2s
system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=30/s
    calls: { backend: { timeout: 100ms, balance: own, outlier_detection: { max_ejected: 50% } } }
  backend: { kind: service, count: 2 }
faults:
  - { at: 200ms, outage: backend-1 }
expect:
  - { event: no_host, of: user-1, at_least: 10 }
  - { metric: success_rate, of: user-2, at_least: 99% }
accept: [failed requests at user]
