orrery: 1
title: A consumer that stops without a commit repeats its messages
run_for: 15s
system:
  shop: { kind: publisher, publishes_to: bus, arrivals: burst size=5 rate=10/s every=8s }
  bus: { kind: broker, initial_delay: 100ms }
  sink: { kind: consumer, subscribes_to: bus, start_from: earliest, commit_every: 1h, session: 1s, heartbeat: 200ms }
variants:
  - { id: stop, set: { faults.deploy: { at: 10s, stop: sink, for: 1s } } }
  - { id: unsaved, set: { faults.deploy: { at: 10s, stop: sink, for: 1s }, system.sink.checkpoint_on_stop: false } }
  - { id: kill, set: { faults.deploy: { at: 10s, kill: sink, for: 1s } } }
expect:
  - { metric: reprocessed, of: sink, is: 0, variant: stop }
  - { metric: reprocessed, of: sink, is: 5, variant: unsaved }
  - { metric: reprocessed, of: sink, is: 5, variant: kill }
  - { metric: data_lost, of: sink, is: 0 }
