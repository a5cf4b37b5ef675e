orrery: 1
title: A topic that stops without saving its offsets delivers again
run_for: 15s
system:
  shop: { kind: publisher, publishes_to: bus, arrivals: burst size=5 rate=10/s every=8s }
  bus: { kind: topic }
  sink: { kind: subscriber, subscribes_to: bus, ack_after: 1s }
variants:
  - { id: stop, set: { faults.deploy: { at: 10s, stop: bus, for: 1s } } }
  - { id: unsaved, set: { faults.deploy: { at: 10s, stop: bus, for: 1s }, system.bus.checkpoint_on_stop: false } }
  - { id: kill, set: { faults.deploy: { at: 10s, kill: bus, for: 1s } } }
expect:
  - { metric: reprocessed, of: sink, is: 0, variant: stop }
  - { metric: reprocessed, of: sink, is: 5, variant: unsaved }
  - { metric: reprocessed, of: sink, is: 5, variant: kill }
  - { metric: data_lost, of: sink, is: 0 }
