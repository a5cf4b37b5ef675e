orrery: 1
title: A read model and a relay follow replicated shards across chunk moves and crashes
run_for: 8s
system:
  user: { kind: client, arrivals: constant rate=40/s, keys: uniform items=20, value: 10, mix: { deposit: 100% },
          calls: { router: { timeout: 300ms, retry: { max_attempts: 8, backoff: 50ms..500ms } } } }
  router: { kind: shard-router, directory: directory,
            calls: { shard: { timeout: 200ms, deadline: 2s, retry: { max_attempts: 10, backoff: 10ms..100ms } } } }
  shard: { kind: replica-shard, count: 9, replication_factor: 3, data: accounts, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 2, chunks: 12, items: 0 }
  relay: { kind: relay, subscribes_to: shard, publishes_to: news }
  news: { kind: broker, partitions: 3 }
  page: { kind: read-model, subscribes_to: news, projection: { repeated: ignored } }
  direct: { kind: read-model, subscribes_to: shard }
faults:
  - { at: 2s, add-shard: shard-7 }
  - { at: 2100ms, crash: relay, for: 500ms }
  - { at: 2100ms, crash: direct, for: 500ms }
  - { at: 4s, crash: any leader of shard, for: 1s }
  - { at: 5s, rebuild: direct }
expect:
  - { invariants: all }
  - { invariants: no-lost-writes }
  - { invariants: rebuild-caught-up }
  - { metric: changes_applied, of: page, at_least: 280 }
  - { metric: changes_applied, of: direct, at_least: 280 }
  - { metric: projection_lag, stat: p50, of: page, at_most: 100ms }
  - { metric: unrelayed_changes, of: relay, at_least: 10, at_most: 100 }
