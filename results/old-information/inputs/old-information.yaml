orrery: 2
title: "Stale load information: routing by old queue lengths"
story: >
  A balancer sends requests to 100 servers that are 50% busy. It sees their queue lengths only once per update
  interval. Run it with --node balancer=board.py.
run_for: 80s
warm_up: 30s
system:
  user: { kind: client, arrivals: poisson rate=50/s, calls: { balancer: { timeout: 24h } } }
  balancer:
    kind: program
    settings: { choices: 2, update_interval: 1s }
    calls: { server: { timeout: 24h } }
  server: { kind: service, count: 100, service_time: exponential mean=1s }
variants:
  - { id: random, title: one random queue, set: { system.balancer.settings.choices: 1 } }
  - { id: two-choices, title: shorter of two queues, set: {} }
  - { id: shortest, title: apparently shortest queue, set: { system.balancer.settings.choices: all } }
