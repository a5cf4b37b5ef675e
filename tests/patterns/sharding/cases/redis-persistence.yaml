orrery: 1
title: What Redis keeps through a restart depends on appendonly, appendfsync and save
run_for: 10s
system:
  user: { kind: client, arrivals: constant rate=60/s, keys: increasing, mix: { put: 100% }, calls: { router: { timeout: 1s } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 200ms } } }
  shard: { kind: shard, count: 3, like: redis, directory: directory }
  directory: { kind: shard-directory, shards: shard, placement: slots, chunks: 48 }
faults:
  - { id: fault, at: 5s, kill: shard, for: 1s }
variants:
  - { id: default }
  - { id: saves, set: { system.shard.save: 2 10 } }
  - { id: stop, set: { faults.fault: { at: 5s, stop: shard, for: 1s } } }
  - { id: stop-unsaved, set: { system.shard.save: "", faults.fault: { at: 5s, stop: shard, for: 1s } } }
  - { id: append-only, set: { system.shard.appendonly: yes } }
  - { id: always, set: { system.shard.appendonly: yes, system.shard.appendfsync: always, faults.fault: { at: 5s, crash: shard, for: 1s } } }
  - { id: unsynced, set: { system.shard.appendonly: yes, system.shard.appendfsync: no, faults.fault: { at: 5s, crash: shard, for: 1s } } }
  # The masters return before a failover, and their replicas copy the empty data.
  - id: replicas
    set: { system.shard.count: 6, system.shard.cluster-replicas: 1, faults.fault: { at: 5s, kill: shard-1 and shard-3 and shard-5, for: 1s } }
expect:
  - { metric: data_lost, at_least: 295, at_most: 300, variant: default }
  - { metric: data_lost, at_least: 110, at_most: 125, variant: saves }  # the snapshot is of 3 s
  - { metric: data_lost, is: 0, variant: stop }
  - { metric: data_lost, at_least: 295, variant: stop-unsaved }
  - { metric: data_lost, is: 0, variant: append-only }
  - { metric: data_lost, is: 0, variant: always }
  - { metric: data_lost, at_least: 1, variant: unsynced }
  - { metric: data_lost, at_least: 295, variant: replicas }
accept: [failed requests]
