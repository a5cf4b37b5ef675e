orrery: 1
title: Retention deletes the messages behind one that blocks its consumer
run_for: 15s
system:
  shop: { kind: publisher, publishes_to: bus, arrivals: constant rate=30/s, keys: uniform items=5 }
  bus: { kind: broker, initial_delay: 100ms, retention: 3s }
  poisoned: { kind: consumer, subscribes_to: bus, start_from: earliest, poison_rate: 50% }
  hung: { kind: consumer, subscribes_to: bus, start_from: earliest, service_time: 1min }
  healthy: { kind: consumer, subscribes_to: bus, start_from: earliest }
variants:
  - { id: short, set: {} }
  - { id: long, set: { system.bus.retention: 1min } }
expect:
  - { metric: lost_messages, of: poisoned, at_least: 320, at_most: 360, variant: short }
  # It has fetched its messages before their deletion, and can still process them.
  - { metric: lost_messages, of: hung, is: 0 }
  - { metric: data_pending, of: hung, at_least: 440 }
  - { metric: lost_messages, of: healthy, is: 0 }
  - { metric: lost_messages, is: 0, variant: long }
