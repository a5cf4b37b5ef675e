orrery: 1
title: Messages that wait at the topic after a failure do not violate no-lost-writes
run_for: 20s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: constant rate=5/s, keys: uniform items=5 }
  orders: { kind: topic }
  packer: { kind: subscriber, subscribes_to: orders, poison_key: 3 }
variants:
  - { id: backoff, title: A long backoff, set: { system.packer.retry_backoff: 8s..8s } }
  - { id: push, title: Push backoff, set: { system.packer.delivery: push } }
  - { id: blocked, title: Blocked, set: { system.packer.max_attempts: 2, system.packer.on_failure: block } }
expect:
  - { invariants: all }
  - { metric: data_pending, of: packer, at_least: 5 }
