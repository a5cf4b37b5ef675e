orrery: 1
title: A poison event behind a topic loses changes, even if a fault outlasts the run
run_for: 6s
system:
  user: { kind: client, arrivals: constant rate=40/s, keys: uniform items=20, mix: { put: 50%, add: 50% },
          calls: { orders: { timeout: 300ms, retry: { max_attempts: 8, backoff: 50ms..500ms } } } }
  orders: { kind: service, data: key-value, workers: 8, service_time: 1ms, deduplicate: true }
  relay: { kind: relay, subscribes_to: orders, publishes_to: news }
  news: { kind: broker }
  page: { kind: read-model, subscribes_to: news, projection: { poison_key: 3, max_attempts: 3, retry_backoff: 10ms..40ms } }
  skipper: { kind: read-model, subscribes_to: news, projection: { poison_key: 3, max_attempts: 3, retry_backoff: 10ms..40ms, on_failure: skip } }
faults:
  - { at: 5s, crash: orders }
expect:
  - { invariants: no-lost-writes, of: page and skipper, is: violated }
  - { invariants: no-lost-writes, of: relay }
  - { metric: changes_applied, of: skipper, at_least: 170 }
  - { metric: changes_applied, of: page, at_most: 120 }
accept: [failed requests at user]
