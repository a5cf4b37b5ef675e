orrery: 1
title: An elected transactional consumer has one result per message, whatever happens to its leader
run_for: 20s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=20/s }
  news: { kind: broker, partitions: 2, initial_delay: 100ms }
  locks: { kind: etcd, count: 3 }
  atomic:
    kind: consumer
    count: 2
    subscribes_to: news
    start_from: earliest
    service_time: 20ms
    session: 2s
    heartbeat: 500ms
    commit: with-results
    publishes_to: results
    election: { coordinator: locks, lease_duration: 3s }
  results: { kind: broker }
faults:
  - { at: 3s, pause: leader of atomic, for: 4s }
  - { at: 10s, crash: leader of atomic, for: 3s }
expect:
  - { invariants: exactly-once-delivery }
  - { metric: handled, of: atomic, during: 17s..20s, at_least: 55 }
