orrery: 1
title: Two consumers that share a topic
run_for: 8s
system:
  shop: { kind: publisher, publishes_to: broker, arrivals: poisson rate=40/s, request_timeout: 500ms }
  broker: { kind: broker, partitions: 4, initial_delay: 100ms }
  mailer:
    kind: consumer
    count: 2
    subscribes_to: broker
    start_from: earliest
    commit: after
    service_time: 10ms
    session: 1s
    heartbeat: 200ms
    request_timeout: 500ms
accept: [repeated effects at mailer]  # delivery is at least once
