orrery: 1
title: An idempotent producer stores no duplicates with acks from the leader alone
run_for: 5s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=50/s, acks: leader, request_timeout: 100ms }
  news: { kind: broker, initial_delay: 100ms }
  mailer: { kind: consumer, subscribes_to: news, start_from: earliest }
faults:
  - { at: 2s, pause: news, for: 500ms }
variants:
  - { id: unset, title: Unset }
  - { id: idempotent, title: Idempotent, set: { system.shop.idempotent: true } }
expect:
  - { metric: reprocessed, of: mailer, at_least: 1, variant: unset }
  - { metric: reprocessed, of: mailer, is: 0, variant: idempotent }
