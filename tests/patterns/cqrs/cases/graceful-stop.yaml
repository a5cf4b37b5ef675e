orrery: 1
title: A graceful stop of a relay or read model causes no duplicates
run_for: 8s
system:
  user: { kind: client, arrivals: constant rate=40/s, keys: uniform items=20, mix: { put: 50%, add: 50% },
          calls: { orders: { timeout: 300ms, retry: { max_attempts: 8, backoff: 50ms..500ms } } } }
  orders: { kind: service, data: key-value, workers: 8, service_time: 1ms, deduplicate: true }
  relay: { kind: relay, subscribes_to: orders, publishes_to: news, service_time: 10ms }
  news: { kind: broker }
  page: { kind: read-model, subscribes_to: news, projection: { commit: after-view }, disk: { sync: 20ms } }
  capture: { kind: relay, subscribes_to: orders, publishes_to: archive, reads: capture, commit_every: 1h }
  archive: { kind: broker }
faults:
  - { every: 1100ms, stop: relay, for: 200ms }
  - { every: 1100ms, stop: capture, for: 200ms }
  - { every: 1300ms, stop: page, for: 200ms }
expect:
  - { invariants: all }
  - { metric: changes_relayed, of: relay, at_least: 290, at_most: 320 }
  - { metric: changes_relayed, of: capture, at_least: 290, at_most: 320 }
