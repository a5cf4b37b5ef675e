orrery: 1
title: The lease of a message lasts while it waits behind its ordering key
run_for: 100s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: constant rate=1/s, keys: uniform items=1 }
  orders: { kind: topic }
  mailer: { kind: subscriber, like: pubsub, subscribes_to: orders, service_time: 2s, max_workers: 1, max_lease_duration: 10 }
variants:
  - { id: ordered, set: { system.mailer.enable_message_ordering: true } }
  - { id: unordered }
expect:
  - { metric: reprocessed, of: mailer, is: 0, variant: ordered }
  - { metric: reprocessed, of: mailer, at_least: 3, variant: unordered }
