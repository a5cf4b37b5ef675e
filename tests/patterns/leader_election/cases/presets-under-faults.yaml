orrery: 1
title: The elections of etcd and ZooKeeper stay safe under random faults, and recover
run_for: 30s
system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=5/s
    keys: uniform items=10
    mix: { get: 50%, put: 50% }
    calls: { server: { timeout: 300ms, balance: leader, retry: { max_attempts: 4 } } }
  server: { kind: etcd, count: 5, like: etcd-3.4, deduplicate: true }
nemesis: { of: server, during: 2s..15s }
variants:
  - { id: etcd }
  - { id: zookeeper, set: { system.server: { kind: zookeeper, count: 5, like: zookeeper, tickTime: 300, deduplicate: true } } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 25s..30s, is: 100% }
accept: [failed requests at user, leader outages at server]
