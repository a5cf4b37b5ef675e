orrery: 1
title: The health check loads the home page, which becomes slow
run_for: 40s
system:
  user: { kind: client, arrivals: poisson rate=50/s, operation: question, calls: { lb: { timeout: 5s } } }
  lb: { kind: ambassador, health_check: { interval: 2s, timeout: 1s }, calls: { web: { timeout: 5s, panic_threshold: 0% } } }
  web:
    kind: service
    count: 3
    workers: 50
    calls: { posts: { timeout: 10s } }
    handles: { question: { service_time: 5ms }, home: { steps: [posts] } }
  posts: { kind: service, workers: 1000, service_time: 10ms }
faults:
  - { at: 10s, slow: posts, factor: 300, optional: true }
variants:
  - { id: home-page, set: { system.lb.health_check.operation: home } }
  - { id: own-page, set: { system.lb.health_check.queued: true } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 0s..10s, is: 100% }
  - { metric: success_rate, of: user, during: 25s..39s, is: 0%, variant: home-page }
  - { metric: success_rate, of: user, during: 25s..39s, is: 100%, variant: own-page }
accept: [failed requests at user]
