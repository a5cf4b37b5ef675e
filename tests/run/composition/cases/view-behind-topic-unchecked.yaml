orrery: 1
title: View behind topic unchecked
run_for: 12s
system:
  user: { kind: client, count: 2, arrivals: poisson rate=25/s, keys: uniform items=40, mix: { put: 100% }, calls: { orders: { timeout: 500ms, deadline: 3s, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  orders: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  relay: { kind: relay, subscribes_to: orders, publishes_to: news }
  news: { kind: broker, initial_delay: 100ms }
  page: { kind: read-model, subscribes_to: news, projection: { poison: 3 } }
expect:
  - { invariants: all }
  - { invariants: no-lost-writes, is: violated }
