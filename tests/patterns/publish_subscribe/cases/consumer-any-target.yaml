orrery: 1
title: Consumers read a store, send commands and publish by a call
run_for: 5s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=20/s, keys: uniform items=10 }
  news: { kind: broker, initial_delay: 100ms }
  payer:
    kind: consumer
    subscribes_to: news
    start_from: earliest
    calls:
      bank: { timeout: 400ms, operation: deposit }
      alerts: { timeout: 400ms }
  checker: { kind: consumer, subscribes_to: news, start_from: earliest, calls: { stock: { timeout: 400ms, operation: get } } }
  debtor: { kind: consumer, subscribes_to: news, start_from: earliest, calls: { empty: { timeout: 400ms, operation: withdraw } } }
  stock: { kind: service, data: key-value, workers: 4, service_time: 1ms }
  bank: { kind: command-handler, store: journal }
  journal: { kind: event-store }
  empty: { kind: service, data: accounts, workers: 4, service_time: 1ms }
  alerts: { kind: topic }
  mailer: { kind: subscriber, subscribes_to: alerts }
expect:
  - { invariants: all }
  - { metric: requests, of: stock, at_least: 98 }
  - { metric: requests, of: bank, at_least: 98, at_most: 100 }
  - { metric: handled, of: mailer, at_least: 98 }
  - { metric: lost_messages, of: mailer, is: 0 }
  # Each withdrawal is refused, and not retried.
  - { metric: handled, of: debtor, at_least: 98 }
  - { metric: requests, of: empty, at_most: 100 }
