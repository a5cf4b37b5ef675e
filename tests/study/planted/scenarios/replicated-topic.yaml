orrery: 1
title: A topic on three brokers
run_for: 6s
system:
  shop: { kind: publisher, publishes_to: broker, arrivals: poisson rate=40/s, request_timeout: 500ms }
  controller: { kind: controller }
  broker:
    kind: broker
    count: 3
    partitions: 2
    replication_factor: 3
    heartbeat: 100ms
    session: 500ms
    initial_delay: 100ms
    calls: { controller: { timeout: 200ms, balance: leader } }
  mailer: { kind: consumer, subscribes_to: broker, start_from: earliest, request_timeout: 500ms }
accept: [repeated effects at mailer]  # delivery is at least once
