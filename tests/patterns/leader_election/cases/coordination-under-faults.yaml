orrery: 1
title: Watchers converge and plain keys stay linearizable across snapshots, compaction, restarts and leader changes
run_for: 40s
network: { preset: lan, stream: { retransmit_limit: 400ms } }
system:
  store: { kind: etcd, count: 3, snapshot_after: 20, trailing_logs: 0, heartbeat: 100ms, deduplicate: true }
  writer:
    kind: kv-client
    arrivals: poisson rate=10/s
    keys: uniform items=5
    calls: { store: { timeout: 300ms, retry: { max_attempts: 5 } } }
  api:
    kind: service
    count: 3
    config: { from: store, key: shared }
    calls: { store: { timeout: 200ms, balance: leader } }
  user:
    kind: client
    arrivals: poisson rate=5/s
    keys: uniform items=5
    mix: { get: 50%, put: 50% }
    config: { from: store, key: users }
    calls: { api: { timeout: 1s } }
faults:
  - { at: 1s, publish-config: store, key: shared, set: { calls.store.timeout: 300ms } }
  - { at: 1s, publish-config: store, key: users, set: { calls.api.timeout: 2s } }
  - { at: 2s, isolate: api-1, for: 9s }
  - { at: 2s, crash: any follower of store, for: 6s }
  - { at: 3s, publish-config: store, key: shared, set: { calls.store.retry.max_attempts: 2 } }
  - { at: 9s, isolate: leader of store, for: 2s }
  - { at: 10s, publish-config: store, key: shared, set: { calls.store.timeout: 400ms } }
  - { at: 12s, crash: api-2, for: 1s }
  - { at: 14s, crash: store, for: 1s }
  - { at: 15010ms, publish-config: store-1, key: shared, set: { calls.store.timeout: 500ms } }
  - { at: 17s, pause: api-3, for: 8s }
  - { at: 18s, publish-config: store, key: shared, set: { calls.store.timeout: 600ms } }
variants:
  - { id: etcd, title: etcd }
  - { id: compacted, title: Watches are compacted, set: { system.store.history: 3 } }
  - { id: log-reads, title: Reads go through the log, set: { system.store.reads: log } }
  - { id: zookeeper, title: ZooKeeper, set: { system.store.kind: zookeeper } }
expect:
  - { invariants: all }
  - { event: snapshot_installed, of: any store, after: 8s, within: 2s }
  - { state: config_version, of: api-2, during: 20s..40s, is: 5 }
  - { state: config_version, of: each api, during: 30s..40s, is: 5 }
  - { state: config_version, of: user, during: 2s..40s, is: 1 }
accept: [failed requests at user]
