orrery: 1
title: All three recipes keep one leader under random faults
run_for: 30s
system:
  coordinator: { kind: etcd, count: 3, heartbeat: 100ms, election_timeout: 300ms..600ms }
  worker:
    kind: scheduled-job
    count: 3
    every: 500ms
    service_time: 300ms
    election: { coordinator: coordinator, lease_duration: 2s }
    calls: { store: { timeout: 200ms, retry: { max_attempts: 3 } } }
  store: { kind: service, data: key-value, service_time: 1ms, deduplicate: true }
nemesis: { during: 1s..20s, of: [worker, coordinator], rate: 40/min, lasts: 1s..4s, leaders: 70%, kinds: [crash, pause, partition, loss] }
variants:
  - { id: etcd, title: etcd, set: {} }
  - { id: zookeeper, title: ZooKeeper, set: { system.coordinator.kind: zookeeper, system.coordinator.tick_time: 500ms } }
  - { id: kubernetes, title: Kubernetes, set: { system.worker.election.recipe: kubernetes } }
expect:
  - { invariants: all }
accept: [failed job runs at worker, leader outages at coordinator, leader outages at worker]
