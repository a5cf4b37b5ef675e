# The consumer still works on messages from the lost log while new, open transactions take their offsets.
orrery: 1
title: Order and isolation are judged within one log
run_for: 8s
system:
  writer: { kind: publisher, publishes_to: news, arrivals: constant rate=40/s, transaction: 1s, request_timeout: 300ms }
  news: { kind: broker, initial_delay: 100ms }
  reader: { kind: consumer, subscribes_to: news, start_from: earliest, isolation: read-committed, service_time: 120ms }
faults:
  - { at: 2200ms, crash: news, disk: lose, for: 100ms }
expect:
  - { invariants: committed-reads }
  - { invariants: partition-order }
accept: [lost writes at reader, failed requests at writer]
