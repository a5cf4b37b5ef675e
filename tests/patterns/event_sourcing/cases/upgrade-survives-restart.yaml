orrery: 1
title: An upgraded command handler keeps the new schema after a restart
run_for: 4s
system:
  buyer: { kind: client, operation: place, value: 20, keys: increasing, arrivals: poisson rate=20/s, calls: { shop: { timeout: 1s } } }
  shop: { kind: command-handler, store: journal, data: orders }
  journal: { kind: event-store }
faults:
  - { at: 1s, upgrade: shop }
  - { at: 2s, crash: shop, for: 100ms }
expect:
  - { invariants: all }
  - { event: bought, of: journal, during: 2s..4s, at_most: 0 }
  - { event: placed, of: journal, during: 2s..4s, at_least: 15 }
accept: [failed requests at buyer]
