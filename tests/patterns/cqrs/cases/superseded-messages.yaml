orrery: 1
title: A view may ignore an overtaken value, but an ignored deposit is lost
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=20/s, keys: uniform items=5, operation: put, calls: { store: { timeout: 500ms } } }
  store: { kind: service, data: key-value, workers: 8, service_time: 1ms, deduplicate: true }
  relay: { kind: relay, subscribes_to: store, publishes_to: cloud }
  cloud: { kind: topic }
  bridge: { kind: subscriber, subscribes_to: cloud, workers: 16, service_time: exponential mean=200ms,
            calls: { news: { timeout: 500ms } } }
  news: { kind: broker }
  page: { kind: read-model, subscribes_to: news, projection: { repeated: ignored } }
variants:
  - { id: values, title: Values, set: {} }
  - { id: deposits, title: Deposits, set: { system.store.data: accounts, system.user.operation: deposit, system.user.value: 5 } }
expect:
  - { invariants: all, variant: values }
  - { invariants: no-lost-writes, is: violated, variant: deposits }
  - { event: message_superseded, of: page, at_least: 1 }
