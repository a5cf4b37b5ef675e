orrery: 1
title: Every attempt of a call becomes a message, unless the log has idempotency keys
run_for: 10s
system:
  user:
    kind: client
    arrivals: constant rate=30/s
    mix: { add: 100% }
    calls: { news: { timeout: 100ms, retry: { max_attempts: 3 } } }
  news: { kind: topic }
  biller: { kind: subscriber, subscribes_to: news, calls: { db: { timeout: 1s } } }
  db: { kind: database }
faults:
  - { at: 5s, delay: news -> user, by: 150ms, for: 3s }
variants:
  - { id: topic }
  - { id: broker, set: { system.news.kind: broker, system.biller.kind: consumer } }
  - { id: topic-with-keys, set: { system.news.deduplicate: true } }
  - { id: broker-with-keys, set: { system.news.kind: broker, system.biller.kind: consumer, system.news.deduplicate: true } }
  - { id: store-with-keys, set: { system.db.deduplicate: true } }
expect:
  # About 90 operations are delayed, and each makes two more attempts.
  - { metric: data_duplicated, of: db, at_least: 170, at_most: 185, variant: topic }
  - { metric: data_duplicated, of: db, at_least: 170, at_most: 185, variant: broker }
  - { metric: data_duplicated, of: db, is: 0, variant: topic-with-keys }
  - { metric: data_duplicated, of: db, is: 0, variant: broker-with-keys }
  - { metric: data_duplicated, of: db, is: 0, variant: store-with-keys }
accept: [failed requests at user]
