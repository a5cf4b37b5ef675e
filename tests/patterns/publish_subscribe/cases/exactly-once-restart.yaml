orrery: 1
title: With exactly-once delivery, a restart causes no redelivery before the deadline
run_for: 30s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=5/s }
  news: { kind: topic }
  mailer: { kind: subscriber, subscribes_to: news, exactly_once: true, ack_deadline: 20s, service_time: 2s, workers: 12, max_in_flight: 12 }
faults:
  - { at: 5s, kill: mailer, for: 100ms }
expect:
  - { invariants: all }
  - { event: message_requeued, of: news, during: 0s..22s, is: 0 }
  - { event: message_requeued, of: news, during: 22s..26s, at_least: 9 }
  - { metric: handled, of: mailer, during: 10s..20s, at_least: 45 }
  - { metric: lost_messages, of: mailer, is: 0 }
