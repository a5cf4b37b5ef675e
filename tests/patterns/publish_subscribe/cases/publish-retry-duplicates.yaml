orrery: 1
title: A retried publish to a topic is a duplicate, even with exactly-once delivery
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: news, request_timeout: 500ms, arrivals: poisson rate=20/s, keys: uniform items=3 }
  news: { kind: topic }
  mailer: { kind: subscriber, subscribes_to: news, exactly_once: true, ordering: true }
faults:
  - { at: 2s, delay: news -> shop, by: 2s, for: 2s }
  - { at: 7s, outage: news, rate: 50%, for: 1s }
variants:
  - { id: default, title: Default, set: {} }
  - { id: idempotent, title: Idempotent, set: { system.shop.idempotent: true } }
expect:
  - { invariants: all }
  - { metric: out_of_order, of: mailer, is: 0 }
  - { metric: reprocessed, of: mailer, at_least: 5, variant: default }
  - { metric: reprocessed, of: mailer, is: 0, variant: idempotent }
