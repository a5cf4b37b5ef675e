orrery: 1
title: A relay that stops without saving its position publishes again
run_for: 15s
system:
  user: { kind: client, arrivals: burst size=5 rate=10/s every=8s, mix: { put: 100% }, calls: { orders: { timeout: 1s } } }
  orders: { kind: service, data: key-value }
  relay: { kind: relay, subscribes_to: orders, publishes_to: bus, reads: capture, commit_every: 1h }
  bus: { kind: broker }
variants:
  - { id: stop, set: { faults.deploy: { at: 10s, stop: relay, for: 1s } } }
  - { id: unsaved, set: { faults.deploy: { at: 10s, stop: relay, for: 1s }, system.relay.checkpoint_on_stop: false } }
  - { id: kill, set: { faults.deploy: { at: 10s, kill: relay, for: 1s } } }
expect:
  - { event: relayed, of: relay, is: 5, variant: stop }
  - { event: relayed, of: relay, is: 10, variant: unsaved }
  - { event: relayed, of: relay, is: 10, variant: kill }
