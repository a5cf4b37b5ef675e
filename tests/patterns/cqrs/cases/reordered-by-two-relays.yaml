orrery: 1
title: Two relays that skip locked rows reorder the events of an entity
run_for: 5s
system:
  app: { kind: client, arrivals: poisson rate=100/s, keys: uniform items=10, mix: { put: 100% }, calls: { db: { timeout: 1s } } }
  db: { kind: database }
  dispatcher: { kind: relay, count: 2, subscribes_to: db, publishes_to: kafka, batch: 5, service_time: 5ms, shares: messages }
  kafka: { kind: broker, initial_delay: 0ms }
  reader: { kind: consumer, subscribes_to: kafka, start_from: earliest }
  view: { kind: read-model, subscribes_to: kafka }
variants:
  - { id: messages, set: {} }
  - { id: entities, set: { system.dispatcher.shares: entities } }
expect:
  - { invariants: entity-order, is: violated, variant: messages }
  - { metric: out_of_order, of: reader, at_least: 1, variant: messages }
  - { invariants: all, variant: entities }
  - { metric: out_of_order, of: reader, is: 0, variant: entities }
