orrery: 1
title: Elected balancers never request the same move, and a successor continues the balancing
run_for: 10s
system:
  etcd: { kind: etcd }
  user: { kind: client, arrivals: poisson rate=200/s, keys: increasing, mix: { put: 100% }, calls: { router: { timeout: 2s } } }
  router: { kind: shard-router, directory: directory, calls: { shard: { deadline: 2s, timeout: 500ms, retry: { max_attempts: 10 } } } }
  shard: { kind: shard, count: 3, directory: directory, copy: { speed: 1Gbit/s }, deduplicate: true }
  balancer: { kind: shard-balancer, count: 3, directory: directory, every: 500ms, election: { coordinator: etcd, lease_duration: 2s } }
  directory: { kind: shard-directory, shards: shard, placement: ranges, chunks: 3, span: 9000, items: 3000, value_size: 20KiB, range_max: 2MiB, balancer: others }
faults:
  - { at: 2s, crash: leader of balancer }
expect:
  - { invariants: all }
  - { metric: moves_refused, of: directory, is: 0 }
  - { metric: ranges_moved, of: directory, during: 5s..10s, at_least: 1 }
