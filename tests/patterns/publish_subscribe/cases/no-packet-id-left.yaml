orrery: 1
title: A client with all packet ids in use refuses to publish
run_for: 5s
system:
  news: { kind: mqtt-broker }
  shop: { kind: mqtt-client, connects_to: news, topic: a, arrivals: poisson rate=20000/s }
  mailer: { kind: mqtt-client, connects_to: news, filter: a }
faults:
  - { at: 10ms, crash: news }
expect:
  - { invariants: all }
  - { metric: goodput, of: shop, during: 4500ms..5s, at_most: 1/s }
  - { metric: operations, of: shop, during: 4500ms..5s, at_least: 9000 }
accept: [failed requests at shop]
