orrery: 1
title: A read model and a relay follow a Raft group across leader changes
run_for: 8s
system:
  user: { kind: client, arrivals: constant rate=40/s, keys: uniform items=20, mix: { put: 50%, add: 50% },
          calls: { store: { timeout: 300ms, balance: leader, retry: { max_attempts: 8, backoff: 50ms..500ms } } } }
  store: { kind: raft, count: 3, deduplicate: true }
  relay: { kind: relay, subscribes_to: store, publishes_to: news }
  news: { kind: broker }
  page: { kind: read-model, subscribes_to: news, projection: { repeated: ignored } }
  direct: { kind: read-model, subscribes_to: store }
faults:
  - { at: 2s, crash: leader of store, for: 1s }
  - { at: 4s, isolate: leader of store, for: 1s }
  - { at: 5s, rebuild: direct }
expect:
  - { invariants: all }
  - { invariants: no-lost-writes }
  - { invariants: rebuild-caught-up }
  - { metric: changes_applied, of: page, at_least: 280 }
  - { metric: changes_applied, of: direct, at_least: 280 }
  - { metric: projection_lag, stat: p50, of: page, at_most: 100ms }
