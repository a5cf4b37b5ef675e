orrery: 1
title: An ordered subscriber keeps the order of a key when its calls fail
run_for: 8s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=30/s, keys: uniform items=3 }
  news: { kind: topic }
  copier: { kind: subscriber, subscribes_to: news, ordering: true, workers: 3, retry_backoff: 100ms..100ms, calls: { copy: { timeout: 200ms } } }
  parker: { kind: subscriber, subscribes_to: news, ordering: true, retry_backoff: 300ms..300ms, max_attempts: 3, dead_letters_to: letters, calls: { mail: { timeout: 200ms } } }
  copy: { kind: service, data: key-value, workers: 4, service_time: 1ms, deduplicate: true }
  mail: { kind: service, workers: 4, service_time: 1ms }
  letters: { kind: topic }
  clerk: { kind: subscriber, subscribes_to: letters }
faults:
  - { at: 2s, outage: copy, for: 2s }
  - { at: 2s, outage: mail, for: 2s }
expect:
  - { invariants: all }
  - { metric: handled, of: copier, at_least: 238 }
  - { metric: out_of_order, of: copier, is: 0 }
  - { metric: reprocessed, of: copier, is: 0 }
  - { metric: handled, of: clerk, is: 3 }
  - { metric: errors, of: mail, at_most: 11 }
