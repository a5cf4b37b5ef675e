orrery: 1
title: Kafka deletes only whole segments, and checks them every five minutes
run_for: 40s
system:
  shop: { kind: publisher, arrivals: constant rate=10/s }
  news: { kind: broker, like: kafka, retention.ms: 5000 }
  mailer: { kind: consumer, start_from: earliest }
faults:
  - { at: 35s, start: mailer }
variants:
  - { id: one-segment }
  - { id: by-time, set: { system.news.segment.ms: 9950 } }
  - { id: by-size, set: { system.news.segment.bytes: 1048576, system.shop.message_size: 10KiB } }
expect:
  - { metric: handled, of: mailer, at_least: 398, variant: one-segment }
  - { metric: handled, of: mailer, at_least: 190, at_most: 200, variant: by-time }
  - { metric: handled, of: mailer, at_least: 190, at_most: 200, variant: by-size }
accept: [lost writes]
