orrery: 1
title: A client subscribes though an attempt that it gave up has begun its session
run_for: 60s
system:
  news: { kind: mqtt-broker }
  shop: { kind: mqtt-client, connects_to: news, topic: a }
  mailer: { kind: mqtt-client, connects_to: news, filter: a, session_expiry: 1h }
faults:
  - { at: 0s, pause: news, for: 2s }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 55s..60s, at_least: 1 }
