orrery: 1
title: "Parcel tracking: a Kafka broker loses power"
run_for: 50s
system:
  scanners: { kind: publisher, count: 3, publishes_to: kafka, arrivals: poisson rate=15/s, acks: leader }
  kafka: { kind: broker, count: 3, partitions: 6, replication_factor: 3, min_in_sync: 2, calls: { kraft: { timeout: 1s, balance: leader } } }
  kraft: { kind: controller, count: 3 }
  tracking: { kind: consumer, count: 3, subscribes_to: kafka, start_from: earliest, service_time: 10ms }
  notifier: { kind: consumer, count: 2, subscribes_to: kafka, start_from: earliest, calls: { sms: { timeout: 1s } } }
  sms: { kind: service, workers: 8, service_time: 20ms }
faults:
  - { id: power-loss, at: 10s, crash: kafka-2, for: 15s }
  - { at: 40s, elect-preferred-leaders: kafka }
expect:
  - { metric: lost_messages, of: tracking, is: 0 }
  - { metric: delivery_time, stat: p99, of: notifier, at_most: 20s }
  - { invariants: all }
