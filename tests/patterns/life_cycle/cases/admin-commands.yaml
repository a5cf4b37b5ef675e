orrery: 1
title: Admin commands wait for a paused node, and one without a target does not end the run
run_for: 4s
system:
  buyer: { kind: client, operation: place, value: 20, keys: increasing, arrivals: poisson rate=20/s, calls: { shop: { timeout: 1s } } }
  shop: { kind: command-handler, count: 2, store: journal, data: orders }
  journal: { kind: event-store }
  server: { kind: raft, count: 3 }
faults:
  - { at: 10ms, transfer: leader of server, optional: true }
  - { at: 900ms, pause: shop, for: 200ms }
  - { at: 1s, upgrade: shop }
expect:
  - { event: command_postponed, of: each shop, during: 1s..1100ms, at_least: 1 }
  - { event: bought, of: journal, during: 0s..1s, at_least: 1 }
  - { event: bought, of: journal, during: 2s..4s, at_most: 0 }
