orrery: 1
title: Event handlers divide a broker's messages, stop cleanly, and park and replay poison
run_for: 8s
system:
  shop: { kind: mqtt-client, count: 4, connects_to: news, topic: "orders/{n}", arrivals: constant rate=10/s }
  news: { kind: mqtt-broker }
  mailer: { kind: event-handler, count: 2, subscribes_to: news/orders/+, idempotent: false }
  picky: { kind: event-handler, subscribes_to: news/orders/+, poison_key: 2, max_attempts: 2, retry_backoff: 5ms..5ms }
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
