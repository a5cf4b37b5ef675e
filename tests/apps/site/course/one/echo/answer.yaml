orrery: 1
title: Answer
run_for: 1s
system:
  users: { kind: client, arrivals: poisson rate=20/s, calls: { echo: { timeout: 100ms } } }
  echo: { kind: program }
expect:
  - { metric: success_rate, of: users, at_least: 99% }
