orrery: 1
title: The consumers of a migrated store do not act on the fences of its cutover
run_for: 3s
system:
  user:
    kind: client
    arrivals: constant rate=50/s
    keys: uniform items=20
    mix: { get: 100% }
    calls: { facade: { timeout: 1s } }
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  capture: { kind: change-capture, calls: { old: { timeout: 400ms }, new: { timeout: 400ms } } }
  migration: { kind: migration, plan: primary, interval: 200ms, guards: { good: 2, requests: 5 } }
  old: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  new: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  mailer: { kind: event-handler, subscribes_to: old, calls: { smtp: { timeout: 1s } } }
  smtp: { kind: service, service_time: 1ms }
  poller: { kind: relay, subscribes_to: old, publishes_to: news }
  tailer: { kind: relay, reads: capture, subscribes_to: old, publishes_to: news }
  news: { kind: broker, initial_delay: 100ms }
expect:
  - { event: in_sync_confirmed, of: capture, at_least: 1 }
  - { metric: requests, of: smtp, is: 0 }
  - { metric: changes_relayed, of: poller and tailer, is: 0 }
  - { metric: unrelayed_changes, of: poller and tailer, is: 0 }
  - { metric: unfinished_age, stat: max, of: mailer, is: 0s }
