orrery: 1
title: Publishers resume as soon as a broker or topic is back
run_for: 14s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=50/s }
  news: { kind: broker, initial_delay: 100ms }
  office: { kind: publisher, publishes_to: mails, arrivals: constant rate=50/s }
  mails: { kind: topic }
  teller: { kind: publisher, publishes_to: news, arrivals: constant rate=50/s, transaction: 100ms }
  mailer: { kind: subscriber, subscribes_to: mails }
faults:
  - { at: 2s, crash: news, for: 100ms }
  - { at: 2s, crash: mails, for: 100ms }
  - { at: 4s, kill: news, for: 500ms }
  - { at: 4s, kill: mails, for: 500ms }
  - { at: 7s, stop: news, for: 500ms }
  - { at: 7s, stop: mails, for: 500ms }
  - { at: 10s, outage: news, for: 500ms }
  - { at: 10s, outage: mails, for: 500ms }
  - { at: 13s, stop: shop }
expect:
  - { invariants: all }
  - { metric: latency, stat: max, of: shop, at_most: 2s }
  - { metric: latency, stat: max, of: office, at_most: 2s }
  - { metric: latency, stat: max, of: teller, at_most: 2s, for: successes }
  - { metric: latency, stat: max, of: shop, during: 10s..12s, at_least: 400ms }
  - { metric: latency, stat: max, of: office, during: 10s..12s, at_least: 400ms }
  - { metric: delivery_time, stat: max, of: mailer, at_most: 2500ms }
accept: [repeated effects at mailer]
