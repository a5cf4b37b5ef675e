orrery: 1
title: Every kind of store rejects a stale leader's write, also after a restart
run_for: 11s
system:
  etcd: { kind: etcd }
  worker:
    kind: scheduled-job
    count: 2
    every: 1s
    service_time: 600ms
    election: { coordinator: etcd, lease_duration: 3s, fencing: true }
    calls: { plain: { timeout: 200ms, retry: { max_attempts: 5 } } }
  plain: { kind: service, data: key-value, deduplicate: true }
  raft: { kind: raft, count: 3, snapshot_after: 2 }
  zookeeper: { kind: zookeeper }
  proxy: { kind: ambassador, calls: { behind: { timeout: 200ms } } }
  behind: { kind: service, data: key-value, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, chunks: 4, items: 0 }
  shard: { kind: shard, count: 2, directory: directory, deduplicate: true }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 200ms, retry: {} } } }
  replica-directory: { kind: shard-directory, shards: replica, chunks: 4, items: 0 }
  replica: { kind: replica-shard, count: 3, directory: replica-directory, deduplicate: true }
  replica-router: { kind: shard-router, directory: replica-directory, calls: { replica: { timeout: 200ms, retry: {} } } }
faults:
  - { at: 3.45s, pause: leader of worker, for: 6s }
  - { at: 8.8s, crash: [plain, raft, zookeeper, behind, shard, replica], for: 10ms }
variants:
  - { id: plain, title: plain }
  - { id: raft, title: raft, set: { system.worker.calls: { raft: { timeout: 200ms, retry: { max_attempts: 9 } } } } }
  - { id: zookeeper, title: zookeeper, set: { system.worker.calls: { zookeeper: { timeout: 200ms, retry: { max_attempts: 9 } } } } }
  - { id: proxy, title: proxy, set: { system.worker.calls: { proxy: { timeout: 200ms, retry: { max_attempts: 9 } } } } }
  - { id: router, title: router, set: { system.worker.calls: { router: { timeout: 200ms, retry: { max_attempts: 9 } } } } }
  - { id: replica-router, title: replica-router, set: { system.worker.calls: { replica-router: { timeout: 200ms, retry: { max_attempts: 9 } } } } }
expect:
  - { invariants: all }
  - { metric: stale_writes, of: worker, is: 0 }
  - { metric: fenced_writes, of: worker, is: 1 }
accept: [failed job runs at worker]
