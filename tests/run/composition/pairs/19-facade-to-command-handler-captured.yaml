# refused: bank
orrery: 1
title: Facade to command handler captured
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { get: 40%, deposit: 60% }, value: 10, calls: { facade: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 400ms }, bank: { timeout: 400ms } } }
  migration: { kind: migration, facades: facade, plan: '50%, primary', guards: { good: 2, requests: 10, comparisons: 20 } }
  capture: { kind: change-capture, calls: { old: { timeout: 400ms }, bank: { timeout: 400ms } } }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  bank: { kind: command-handler, count: 2, store: journal }
  journal: { kind: event-store }
expect:
  - { invariants: all }
