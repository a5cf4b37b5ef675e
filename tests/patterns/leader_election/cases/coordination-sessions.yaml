orrery: 1
title: A ZooKeeper session outlives a cluster without a quorum, and expires only through the log
run_for: 20s
system:
  store: { kind: zookeeper, count: 3, tick_time: 500ms }
  api: { kind: service, count: 2, config: { from: store, keepalive: 500ms }, calls: { database: { timeout: 1s } } }
  database: { kind: service }
faults:
  - { id: outage, at: 2s, crash: store, for: 5s }
  - { at: 3s, crash: api-1 }
expect:
  - { invariants: all }
  - { event: lease_ended, of: any store, during: 0s..8500ms, is: 0 }
  - { event: lease_ended, of: any store, after: outage.end, within: 3s }
  - { event: lease_ended, of: store, during: 0s..20s, is: 1 }
accept: [leader outages at store]
