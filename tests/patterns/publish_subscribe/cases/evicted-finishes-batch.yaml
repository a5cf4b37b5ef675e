orrery: 1
title: An evicted consumer finishes its committed batch after the new owner has moved on
run_for: 6s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=40/s }
  news: { kind: broker, initial_delay: 500ms }
  mailer: { kind: consumer, count: 2, subscribes_to: news, start_from: earliest, commit: before, service_time: 20ms,
            session: 1s, heartbeat: 200ms }
faults:
  - { at: 750ms, pause: mailer-1, for: 3s }
expect:
  - { invariants: all }
  - { event: member_evicted, of: news, at_least: 1 }
  - { metric: lost_messages, of: mailer, is: 0 }
