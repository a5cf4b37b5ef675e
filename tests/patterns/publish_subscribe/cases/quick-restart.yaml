orrery: 1
title: A killed broker that restarts at once must wait for the end of its session
run_for: 30s
system:
  shop: { kind: publisher, like: kafka, publishes_to: news, arrivals: constant rate=10/s }
  controller: { kind: controller }
  news: { kind: broker, like: kafka, count: 3, default.replication.factor: 3, min.insync.replicas: 2 }
faults:
  - { id: kill, at: 11s, kill: news-1, for: 1s }
  - { id: stop, at: 11s, stop: news-1, for: 1s }
variants:
  - { id: killed, set: { faults.stop.enabled: false } }
  - { id: stopped, set: { faults.kill.enabled: false } }
expect:
  - { invariants: all }
  - { metric: longest_write_gap, of: shop, during: 10s..30s, at_least: 7s, at_most: 13s, variant: killed }
  - { metric: longest_write_gap, of: shop, during: 10s..30s, at_most: 1s, variant: stopped }
