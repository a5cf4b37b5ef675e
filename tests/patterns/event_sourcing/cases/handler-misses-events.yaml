orrery: 1
title: A handler that is down for longer than the retention, or is blocked, misses events; a slow one does not
run_for: 7s
system:
  user: { kind: client, arrivals: constant rate=20/s, keys: uniform items=5, operation: put, calls: { store: { timeout: 500ms } } }
  store: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  relay: { kind: relay, subscribes_to: store, publishes_to: news }
  news: { kind: broker, partitions: 2, retention: 1s }
  mailer: { kind: event-handler, subscribes_to: news }
variants:
  - { id: down, title: Down for 3 s, set: { faults.down: { at: 1s, kill: mailer, for: 3s } } }
  - { id: slow, title: Slow, set: { system.mailer.service_time: 400ms } }
  - { id: blocked, title: Blocked, set: { system.mailer.poison_key: 2, system.mailer.max_attempts: 1, system.mailer.on_failure: block } }
  - { id: skips, title: Skips, set: { system.mailer.poison_key: 2, system.mailer.on_poison: skip } }
expect:
  - { invariants: no-lost-writes, is: violated, variant: down }
  - { invariants: all, variant: slow }
  - { invariants: all, variant: blocked }
  - { invariants: all, variant: skips }
  - { metric: data_lost, of: mailer, variant: blocked, at_least: 80 }
  - { metric: data_lost, of: mailer, variant: skips, at_least: 10 }
