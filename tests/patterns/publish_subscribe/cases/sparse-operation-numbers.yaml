# A reconciler numbers its operations by the clock. The table of operations grew with the number, until memory ran out.
orrery: 1
title: A reconciler's repairs are published
run_for: 9s
system:
  user: { kind: client, arrivals: poisson rate=5/s, keys: uniform items=10, mix: { put: 100% }, calls: { old: { timeout: 1s } } }
  old: { kind: service, data: key-value }
  new: { kind: service, data: key-value, publishes_to: news }
  reconciler: { kind: reconciler, entities: 10, every: 50ms, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  news: { kind: topic }
  reader: { kind: subscriber, subscribes_to: news }
faults:
  - { at: 7s, start: reconciler }
expect:
  - { metric: handled, of: reader, at_least: 3 }
  - { metric: data_duplicated, of: reader, is: 0 }
