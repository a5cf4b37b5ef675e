orrery: 1
title: A late event handler acts on old events unless it starts from the latest
run_for: 5s
system:
  user: { kind: client, operation: put, keys: uniform items=20, arrivals: constant rate=20/s, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, data: key-value }
  mailer: { kind: event-handler, subscribes_to: shop, begins_at: 3s }
variants:
  - { id: earliest, title: Start from earliest, set: {} }
  - { id: latest, title: Start from latest, set: { system.mailer.start_from: latest } }
expect:
  - { invariants: no-old-events, is: violated, variant: earliest }
  - { invariants: all, variant: latest }
  - { metric: events_handled, of: mailer, variant: latest, at_least: 38 }
