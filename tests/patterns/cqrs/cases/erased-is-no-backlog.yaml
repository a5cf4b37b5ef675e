orrery: 2
title: A change that its store has lost no longer waits for the relay
run_for: 6s
system:
  user: { kind: client, arrivals: constant rate=40/s, keys: increasing, operation: put, calls: { orders: { timeout: 1s } } }
  orders: { kind: service, data: key-value }
  relay: { kind: relay, subscribes_to: orders, publishes_to: news }
  news: { kind: broker, initial_delay: 100ms }
faults:
  - { at: 1s, kill: relay }
  - { at: 3s, stop: user }
  - { at: 4s, crash: orders, for: 100ms, disk: lose }
accept: [lost writes]
expect:
  - { metric: unrelayed_changes, of: relay, during: 3500ms..4s, at_least: 75 }
  - { metric: unrelayed_changes, of: relay, during: 5s..6s, is: 0 }
