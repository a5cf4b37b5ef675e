orrery: 2
title: "Configuration management: a change during a network partition"
patterns: [leader-election]
terms: [configuration management, watch, network partition, stale configuration]
story: >
  In configuration management with etcd or ZooKeeper, each instance of a service keeps a watch on a key and applies
  every change without a restart. Four API instances call a database with a timeout of 100 ms. From 2 s the database
  takes about 200 ms, so the calls time out. At 4 s an operator publishes a timeout of 500 ms in the store. Three
  instances apply it within milliseconds. A network partition has cut api-4 off from the store since 3 s. It still
  serves users, but with stale configuration, so its requests keep failing. When the partition heals at 8 s, api-4
  reconnects and receives the change that it missed.
result: >
  With etcd, the change reached the connected instances in {etcd: p50 config_propagation_time of api}, but api-4 kept
  stale configuration for {etcd: stale_config_time of api}. With ZooKeeper, it did so for
  {zookeeper: stale_config_time of api}. In the meantime {etcd: success_rate of user during 5s..8s} of the requests
  succeeded.
run_for: 14s
network:
  preset: lan
  stream: { retransmit_limit: 400ms }      # resume delivery soon after the partition heals

system:
  store: { kind: etcd, count: 3 }
  user:
    kind: client
    arrivals: poisson rate=60/s
    calls:
      api: { timeout: 1s, balance: round-robin }
  api:
    kind: service
    count: 4
    workers: 50
    service_time: 1ms
    config: { from: store }
    calls:
      database: { timeout: 100ms }
  database: { kind: service, workers: 100, service_time: uniform 18ms..22ms }

faults:
  - { id: database-slows, at: 2s, slow: database, factor: 10 }
  - { id: partition, at: 3s, partition: api-4 <-> store, for: 5s }
  - { id: change, at: 4s, publish-config: store, key: api, set: { calls.database.timeout: 500ms } }

variants:
  - { id: etcd, title: etcd }
  - { id: zookeeper, title: ZooKeeper, set: { system.store.kind: zookeeper } }

expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 2500ms..3500ms, is: 0% }
  - { metric: config_propagation_time, stat: p50, of: api, at_most: 50ms }
  - { state: config_version, of: api-4, during: 4s..8s, is: 0 }
  - { metric: success_rate, of: user, during: 5s..8s, at_least: 70%, at_most: 80% }
  - { metric: stale_config_time, of: api, at_least: 3900ms, at_most: 7s }
  - { metric: stale_config_attempts, of: api-4, at_least: 30 }
  - { state: config_version, of: each api, during: 11s..14s, is: 1 }
  - { metric: success_rate, of: user, during: 12s..14s, at_least: 100% }
accept: [failed requests at user]

show: { hide: [heartbeat], slow_motion: [fault, config_received] }
