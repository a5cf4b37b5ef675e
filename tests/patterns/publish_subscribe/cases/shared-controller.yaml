orrery: 1
title: Two broker groups share one controller, and fail over separately
run_for: 8s
system:
  controller: { kind: controller, count: 3 }
  orders: { kind: broker, count: 3, partitions: 3, replication_factor: 3, heartbeat: 100ms, session: 500ms, initial_delay: 100ms, calls: { controller: { timeout: 200ms, balance: leader } } }
  mails: { kind: broker, count: 2, partitions: 4, replication_factor: 2, heartbeat: 100ms, session: 500ms, initial_delay: 100ms, calls: { controller: { timeout: 200ms, balance: leader } } }
  shop: { kind: publisher, publishes_to: orders, arrivals: constant rate=30/s }
  office: { kind: publisher, publishes_to: mails, arrivals: constant rate=30/s }
  packer: { kind: consumer, subscribes_to: orders, start_from: earliest, heartbeat: 200ms }
  mailer: { kind: consumer, subscribes_to: mails, start_from: earliest, heartbeat: 200ms }
faults:
  - { at: 3s, kill: mails-1 }
expect:
  - { invariants: all }
  - { metric: handled, of: packer, at_least: 230 }
  - { metric: handled, of: mailer, at_least: 230 }
