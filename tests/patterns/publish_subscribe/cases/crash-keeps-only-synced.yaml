orrery: 1
title: "A crash with `disk: synced` loses every unflushed message"
run_for: 10s
system:
  shop: { kind: publisher, publishes_to: bus, arrivals: constant rate=2/s, request_timeout: 500ms }
  bus: { kind: broker, initial_delay: 100ms, flush: 100ms }
  sink: { kind: consumer, subscribes_to: bus, start_from: earliest, request_timeout: 500ms }
faults:
  - { at: 1s, pause: sink, for: 7s }
  # One message was acknowledged at 6.005 s, after the last flush.
  - { at: 6010ms, crash: bus, disk: synced, for: 1s }
expect:
  - { metric: data_lost, of: sink, is: 1 }
accept: [lost writes at sink]
