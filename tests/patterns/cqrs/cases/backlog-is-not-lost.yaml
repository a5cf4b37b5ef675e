orrery: 1
title: Changes that wait for a slow read model or a relay that is down are not lost
run_for: 8s
system:
  user: { kind: client, arrivals: constant rate=40/s, keys: uniform items=20, mix: { put: 50%, add: 50% },
          calls: { orders: { timeout: 300ms, retry: { max_attempts: 8, backoff: 50ms..500ms } } } }
  orders: { kind: service, data: key-value, workers: 8, service_time: 1ms, deduplicate: true }
  relay: { kind: relay, subscribes_to: orders, publishes_to: news }
  news: { kind: broker }
  page: { kind: read-model, subscribes_to: news, projection: { service_time: 100ms } }
  direct: { kind: read-model, subscribes_to: orders, projection: { service_time: 100ms } }
faults:
  - { at: 5s, kill: relay }
expect:
  - { invariants: all }
  - { metric: unrelayed_changes, of: relay, at_least: 110 }
  - { metric: projection_lag, stat: max, of: page, at_least: 3s }
