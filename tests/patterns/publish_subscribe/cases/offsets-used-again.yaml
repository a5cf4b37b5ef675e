orrery: 1
title: A truncated log uses its offsets again, which is not a reordering
run_for: 16s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: poisson rate=30/s }
  orders: { kind: broker, initial_delay: 100ms }
  biller: { kind: consumer, subscribes_to: orders, start_from: earliest, publishes_to: invoices, commit: with-results, session: 2s, heartbeat: 300ms, request_timeout: 1s, transaction_timeout: 3s }
  invoices: { kind: broker, initial_delay: 100ms }
  post: { kind: consumer, subscribes_to: invoices, start_from: earliest, isolation: read-committed, heartbeat: 300ms }
faults:
  - { at: 2900ms, crash: invoices, for: 750ms }
  - { at: 8s, crash: invoices, for: 750ms, disk: lose }
expect:
  - { invariants: partition-order }
  - { metric: handled, of: post, during: 12s..16s, at_least: 80 }
accept: [repeated effects at post, lost writes at post]
