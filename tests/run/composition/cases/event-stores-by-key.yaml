orrery: 1
title: Event stores by key
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 40%, deposit: 60% }, value: 10, calls: { bank-a: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } }, bank-b: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  bank-a: { kind: command-handler, count: 2, store: journal-a }
  journal-a: { kind: event-store }
  bank-b: { kind: command-handler, count: 2, store: journal-b }
  journal-b: { kind: event-store }
expect:
  - { invariants: all }
  - { invariants: no-duplicate-writes }
