orrery: 1
title: Ambassador to command handler
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 40%, deposit: 60% }, value: 10, calls: { proxy: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  proxy: { kind: ambassador, calls: { bank: { timeout: 400ms, breaker: { window: { calls: 10 }, wait_open: 500ms } } } }
  bank: { kind: command-handler, count: 2, store: journal }
  journal: { kind: event-store }
faults:
  - { at: 3s, crash: journal, for: 1s }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 6s..12s, at_least: 99% }
accept: [failed requests at user]
