orrery: 1
title: A publisher is told that a restarted broker does not know its connection
run_for: 60s
system:
  news: { kind: mqtt-broker }
  shop: { kind: mqtt-client, connects_to: news, topic: a }
  mailer: { kind: mqtt-client, connects_to: news, filter: a, session_expiry: 1h, keep_alive: 2s }
faults:
  - { at: 10s, crash: news, for: 1s }
  - { at: 11001ms, pause: news, for: 3s }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 55s..60s, at_least: 1 }
