orrery: 1
title: "A copy has lost its disk, while another topic of its broker still has a backlog"
run_for: 12s
system:
  user: { kind: client, arrivals: constant rate=20/s, keys: uniform items=5, mix: { put: 100% }, calls: { source: { timeout: 1s } } }
  source: { kind: service, data: key-value, deduplicate: true }
  relay: { kind: relay, subscribes_to: source, publishes_to: news/changes, reads: capture }
  slow: { kind: relay, subscribes_to: source, publishes_to: news/archive, reads: capture, service_time: 1s }
  news: { kind: broker, topics: [changes, archive] }
  indexer: { kind: consumer, subscribes_to: news/changes, start_from: earliest, calls: { copy: { timeout: 1s } } }
  copy: { kind: service, data: key-value, deduplicate: true }
faults:
  - { at: 4s, stop: user }
  - { at: 10s, crash: copy, disk: lose, for: 1s }
expect:
  - { invariants: all }
