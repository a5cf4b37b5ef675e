orrery: 1
title: A replica that stopped cleanly while nothing could be committed may lead
run_for: 60s
system:
  shop: { kind: publisher, like: kafka, publishes_to: news, arrivals: constant rate=5/s }
  controller: { kind: controller }
  news: { kind: broker, like: kafka, count: 3, default.replication.factor: 3, min.insync.replicas: 2 }
faults:
  - { during: 5s..30s, stop: news-3 }
  - { at: 25s, kill: news-1 }
  - { id: stop, during: 10s..30s, stop: news-2 }
  - { id: kill, during: 10s..30s, kill: news-2 }
variants:
  - { id: clean, set: { faults.kill.enabled: false } }
  - { id: unclean, set: { faults.stop.enabled: false } }
expect:
  - { invariants: all }
  - { metric: goodput, of: shop, during: 50s..60s, at_least: 4/s, variant: clean }
  - { metric: goodput, of: shop, during: 50s..60s, at_most: 0/s, variant: unclean }
accept: [leader outages at news, failed requests at shop]
