orrery: 1
title: An instance rejects a version whose settings conflict, and is stale until a later version resolves the conflict
run_for: 5s
system:
  store: { kind: etcd }
  api: { kind: service, config: { from: store }, calls: { database: { timeout: 1s } } }
  database: { kind: service }
faults:
  - { at: 1s, publish-config: store, key: api, set: { calls.database.deadline: 1500ms } }
  - { at: 2s, publish-config: store, key: api, set: { calls.database.timeout: 2s } }
  - { at: 3s, publish-config: store, key: api, set: { calls.database.deadline: 3s } }
expect:
  - { invariants: all }
  - { event: policies_refused, of: api, is: 1 }
  - { metric: stale_config_time, of: api, at_least: 990ms, at_most: 1010ms }
