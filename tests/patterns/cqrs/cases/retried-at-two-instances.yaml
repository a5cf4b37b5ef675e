orrery: 1
title: A write that two instances store is one change to a view that deduplicates
run_for: 12s
system:
  user: { kind: client, arrivals: poisson rate=30/s, keys: uniform items=15, mix: { put: 100% },
          calls: { orders: { timeout: 100ms, retry: { max_attempts: 8 } } } }
  orders: { kind: service, count: 3, data: key-value, workers: 8, service_time: exponential mean=60ms, deduplicate: true }
  relay: { kind: relay, subscribes_to: orders, publishes_to: news }
  news: { kind: mqtt-broker }
  page: { kind: read-model, subscribes_to: news, projection: { repeated: ignored } }
expect:
  - { invariants: all }
  - { invariants: no-lost-writes }
