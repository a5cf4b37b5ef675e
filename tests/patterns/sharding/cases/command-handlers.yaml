orrery: 1
title: A router sends each account to one command handler, so commands rarely conflict
run_for: 4s
system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=50/s
    keys: uniform items=8
    mix: { get: 20%, deposit: 80% }
    value: 10
    calls: { router: { timeout: 1s } }
  router: { kind: shard-router, count: 2, directory: directory, calls: { bank: { timeout: 400ms } } }
  directory: { kind: shard-directory, shards: bank }
  bank: { kind: command-handler, count: 3, store: journal }
  journal: { kind: event-store }
faults:
  - { at: 1s, crash: directory, for: 500ms }
  - { at: 2s, stop: router-1, for: 200ms }
expect:
  - { invariants: all }
  - { event: append_conflicted, of: journal, at_most: 12 }
  - { metric: success_rate, of: user, during: 2500ms..3800ms, at_least: 100% }
