orrery: 1
title: Event handlers divide a broker's messages, stop cleanly, and park and replay poison
run_for: 8s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=40/s, keys: uniform items=4 }
  news: { kind: broker, partitions: 3, initial_delay: 100ms }
  mailer: { kind: event-handler, count: 2, subscribes_to: news, idempotent: false }
  picky: { kind: event-handler, subscribes_to: news, poison_key: 2, max_attempts: 2, retry_backoff: 5ms..5ms }
faults:
  - { at: 2s, stop: mailer-1, for: 1s }
  - { at: 4s, partition: mailer-2 <-> news, for: 500ms }
  - { at: 6s, replay-parked: picky }
expect:
  - { invariants: all }
  - { metric: events_handled, of: mailer, at_least: 305 }
  - { metric: events_handled_again, of: mailer, is: 0 }
  - { metric: events_out_of_order, of: mailer, is: 0 }
  - { event: event_parked, of: picky, at_least: 90 }
