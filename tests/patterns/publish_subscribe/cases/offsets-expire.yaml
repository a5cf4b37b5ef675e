orrery: 1
title: A group is away for longer than its offsets are kept
run_for: 200s
system:
  shop: { kind: publisher, publishes_to: log, arrivals: constant rate=1/s }
  log: { kind: broker, offsets_retention: 1min, offsets_retention_check: 20s }
  absent: { kind: consumer, subscribes_to: log, start_from: earliest }
  brief: { kind: consumer, subscribes_to: log, start_from: earliest }
  reduced: { kind: consumer, count: 2, subscribes_to: log, start_from: earliest }
faults:
  - { at: 30500ms, stop: absent, for: 150s }
  - { at: 30500ms, stop: brief, for: 68s }  # it returns just before the check
  - { at: 30500ms, stop: reduced-1, for: 150s }
expect:
  - { invariants: all }
  - { event: offsets_expired, of: log, at_least: 1, at_most: 1 }
  - { metric: reprocessed, of: absent, is: 30 }
  - { metric: reprocessed, of: brief, is: 0 }
  - { metric: reprocessed, of: reduced, is: 0 }
