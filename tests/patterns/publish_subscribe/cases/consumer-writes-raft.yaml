orrery: 1
title: Writes of a consumer group take effect once and are linearizable
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=20/s, keys: uniform items=5 }
  news: { kind: broker, partitions: 3, initial_delay: 100ms }
  worker:
    kind: consumer
    count: 2
    subscribes_to: news
    start_from: earliest
    commit_every: 2s
    session: 1s
    heartbeat: 200ms
    calls: { store: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } }
  store: { kind: raft, count: 3, deduplicate: true }
  reader:
    kind: client
    arrivals: poisson rate=40/s
    keys: uniform items=5
    mix: { get: 100% }
    calls: { store: { timeout: 200ms, deadline: 2s, balance: leader, retry: { max_attempts: 10, backoff: 20ms..100ms } } }
faults:
  - { at: 3500ms, crash: worker-1, for: 2s }
  - { at: 7s, kill: leader of store, for: 1s }
expect:
  - { invariants: all }
  - { metric: reprocessed, of: worker, at_least: 1 }
  - { metric: lost_messages, of: worker, is: 0 }
  - { metric: handled, of: worker, at_least: 235 }
