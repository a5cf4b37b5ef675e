orrery: 1
title: Readers of a feed go on after a store on one node has lost its disk
run_for: 6s
system:
  user:
    kind: client
    arrivals: constant rate=50/s
    keys: uniform items=10
    operation: deposit
    value: 10
    calls: { store: { timeout: 500ms } }
  store: { kind: service, data: accounts, service_time: 1ms }
  page: { kind: read-model, subscribes_to: store }
  mailer: { kind: event-handler, subscribes_to: store, service_time: 1ms }
  biller: { kind: consumer, subscribes_to: store, start_from: earliest, service_time: 1ms }
  relay: { kind: relay, subscribes_to: store, publishes_to: news }
  capture: { kind: relay, reads: capture, subscribes_to: store, publishes_to: log }
  news: { kind: broker, initial_delay: 100ms }
  log: { kind: broker, initial_delay: 100ms }
faults:
  - { at: 2s, crash: store, for: 200ms, disk: lose }
  - { at: 3s, crash: store, for: 200ms }
variants:
  - { id: service, title: A service }
  - id: event-store
    title: An event store with gaps in its numbers
    set:
      system.store: { kind: event-store, number_step: 3 }
      system.bank: { kind: command-handler, store: store, data: accounts }
      system.user.calls: { bank: { timeout: 500ms } }
# The versions of the lost keys begin again at 1, and the view keeps the lost deposits.
accept: [lost writes, wrong data, violations of entity-order, failed requests]
expect:
  - { metric: data_lost, of: store, at_least: 90 }
  - { metric: data_lost, of: page and mailer and biller and capture, at_most: 4 }
  - { metric: data_lost, of: relay, at_most: 10 }
  - { metric: data_pending, of: page and mailer and biller and capture and relay, at_most: 20 }
