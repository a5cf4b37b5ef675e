orrery: 1
title: Messages that retention has deleted stay deleted after a restart
run_for: 80s
system:
  shop: { kind: publisher, publishes_to: log, arrivals: constant rate=10/s }
  log: { kind: broker, retention: 5s, flush: 30s }
  reader: { kind: consumer, subscribes_to: log, start_from: earliest }
faults:
  - { at: 10050ms, stop: shop }
  - { at: 31s, crash: log, for: 10s }
  - { at: 65s, stop: log, for: 1s }
  - { at: 67s, start: reader }
variants:
  - { id: deleted }
  - { id: retained, set: { system.log.retention: 1h } }
expect:
  - { metric: handled, of: reader, at_most: 0, variant: deleted }
  - { metric: handled, of: reader, at_least: 100, variant: retained }
