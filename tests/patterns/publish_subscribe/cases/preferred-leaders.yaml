orrery: 1
title: The last broker to restart leads nothing until a preferred leader election
run_for: 45s
system:
  controller: { kind: controller }
  news: { kind: broker, count: 3, partitions: 6, replication_factor: 3, min_in_sync: 2, calls: { controller: { timeout: 500ms, balance: leader } } }
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=20/s }
  mailer: { kind: consumer, subscribes_to: news, start_from: earliest }
faults:
  - { at: 8s, rolling-restart: news, how: stop, down: 1s, gap: 4s }
  - { id: election, at: 30s, elect-preferred-leaders: news }
  - { at: 35s, elect-preferred-leaders: news }
variants:
  - { id: automatic, title: Automatic, set: { system.news.leader_imbalance_check: 22s, faults.election.at: 40s } }
  - { id: command, title: By command, set: { system.news.auto_leader_rebalance: false } }
expect:
  - { invariants: all }
  - { state: partitions_led, of: news-3, during: 25s..29s, is: 0 }
  - { state: partitions_led, of: each news, during: 33s..45s, is: 2 }
  - { metric: latency, stat: max, of: shop, during: 25s..45s, at_most: 1s }
  - { metric: lost_messages, of: mailer, is: 0 }
  - { event: leaders_unchanged, of: news, during: 35s..36s, is: 1 }
accept: [repeated effects at mailer]
