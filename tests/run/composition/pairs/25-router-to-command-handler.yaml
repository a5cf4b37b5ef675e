orrery: 1
title: Router to command handler
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 40%, deposit: 60% }, value: 10, calls: { router: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  router: { kind: shard-router, directory: directory, calls: { bank: { timeout: 400ms } } }
  directory: { kind: shard-directory, shards: bank }
  bank: { kind: command-handler, count: 2, store: journal }
  journal: { kind: event-store }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 1s..12s, at_least: 99% }
