orrery: 1
title: A command that is retried under a new key has a duplicate effect
run_for: 6s
system:
  user: { kind: client, arrivals: poisson rate=25/s, mix: { deposit: 100% }, value: 5, calls: { bank: { timeout: 100ms, retry: {} } } }
  bank: { kind: command-handler, store: journal, event_ids: fresh }
  journal: { kind: event-store }
faults:
  - { at: 2s, delay: bank -> user, by: 150ms, for: 1s }
expect:
  - { invariants: all }
  - { invariants: no-duplicate-writes, is: violated }
  - { metric: double_effects, at_least: 20 }
accept: [failed requests at user]
