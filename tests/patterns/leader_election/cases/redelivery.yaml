orrery: 1
title: Raft deduplicates the events that a restarted consumer delivers again
run_for: 7s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=60/s, keys: uniform items=12 }
  news: { kind: broker, partitions: 2, initial_delay: 100ms }
  worker:
    kind: consumer
    count: 2
    subscribes_to: news
    from: earliest
    commit_every: 5s
    session: 1s
    heartbeat: 200ms
    calls: { store: { operation: add, timeout: 200ms, balance: leader, retry: { max_attempts: 20, backoff: 10ms..50ms } } }
  store: { kind: raft, count: 3, snapshot_after: 20, deduplicate: true }
faults:
  - { at: 1800ms, kill: leader of store, for: 500ms }
  - { at: 2s, kill: worker-1 }
expect:
  - { invariants: all }
  - { invariants: exactly-once }
